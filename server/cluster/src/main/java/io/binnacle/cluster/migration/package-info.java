/// Converts the entries that kube-apiserver keeps in etcd to those of this server, and back.
@NullMarked
package io.binnacle.cluster.migration;

import org.jspecify.annotations.NullMarked;
