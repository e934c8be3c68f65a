/// The controllers that maintain what `kubeadm init` would create in a cluster: the objects that
/// `kubeadm join` reads, and the add-ons kube-proxy and CoreDNS.
@NullMarked
package io.binnacle.controllers.kubeadm;

import org.jspecify.annotations.NullMarked;
