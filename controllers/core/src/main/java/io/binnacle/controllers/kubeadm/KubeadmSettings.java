package io.binnacle.controllers.kubeadm;

import io.binnacle.spi.Default;
import io.binnacle.spi.value.ObjectValue;
import java.nio.file.Path;
import java.util.Optional;

/// The settings of `kubeadm-controller`.
///
/// @param controlPlaneEndpoint the `HOST[:PORT]` at which nodes reach the API; the port defaults to
///   6443
/// @param clusterCidr the range of Pod addresses; two ranges, separated by a comma, for dual-stack
/// @param serviceClusterIpRange the server's range or ranges of Service addresses
/// @param imageRepository the repository from which nodes pull Kubernetes images
/// @param kubelet KubeletConfiguration fields for joining nodes, merged over the defaults
/// @param rootCaFile the CA bundle for `cluster-info`; defaults to that of
///   `root-ca-certificate-publisher-controller`, or else to the cluster CA
public record KubeadmSettings(
    String controlPlaneEndpoint,
    Optional<String> clusterCidr,
    @Default(ClusterConfiguration.DEFAULT_SERVICE_RANGE) String serviceClusterIpRange,
    @Default(ClusterConfiguration.DEFAULT_REPOSITORY) String imageRepository,
    Optional<ObjectValue> kubelet,
    Optional<Path> rootCaFile) {

  public KubeadmSettings {
    ClusterConfiguration.parse(
        controlPlaneEndpoint, clusterCidr, serviceClusterIpRange, imageRepository);
  }

  ClusterConfiguration cluster() {
    return ClusterConfiguration.parse(
        controlPlaneEndpoint, clusterCidr, serviceClusterIpRange, imageRepository);
  }
}
