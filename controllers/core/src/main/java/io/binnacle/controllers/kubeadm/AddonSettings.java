package io.binnacle.controllers.kubeadm;

import io.binnacle.spi.Default;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// The settings of `addon-controller`.
///
/// @param controlPlaneEndpoint the `HOST[:PORT]` at which kube-proxy reaches the API; the port
///   defaults to 6443
/// @param clusterCidr the range of Pod addresses; two ranges, separated by a comma, for dual-stack
/// @param serviceClusterIpRange the server's range or ranges of Service addresses
/// @param imageRepository the repository from which nodes pull the images of the add-ons
/// @param addons the add-ons to install; the controller uninstalls the others
/// @param kubeProxy KubeProxyConfiguration fields, merged over the defaults
/// @param corefile the configuration of CoreDNS, which replaces the default
public record AddonSettings(
    String controlPlaneEndpoint,
    Optional<String> clusterCidr,
    @Default(ClusterConfiguration.DEFAULT_SERVICE_RANGE) String serviceClusterIpRange,
    @Default(ClusterConfiguration.DEFAULT_REPOSITORY) String imageRepository,
    @Default("kube-proxy,coredns") List<String> addons,
    Optional<ObjectValue> kubeProxy,
    Optional<String> corefile) {

  public AddonSettings {
    addons = List.copyOf(addons);
    addons.forEach(Addon::requireKnown);
    ClusterConfiguration.parse(
        controlPlaneEndpoint, clusterCidr, serviceClusterIpRange, imageRepository);
  }

  ClusterConfiguration cluster() {
    return ClusterConfiguration.parse(
        controlPlaneEndpoint, clusterCidr, serviceClusterIpRange, imageRepository);
  }
}
