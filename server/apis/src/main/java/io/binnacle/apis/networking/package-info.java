/// The group `networking.k8s.io`: Ingresses, IngressClasses, NetworkPolicies, IPAddresses, and
/// ServiceCIDRs with their controller.
@NullMarked
package io.binnacle.apis.networking;

import org.jspecify.annotations.NullMarked;
