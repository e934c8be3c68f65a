package io.binnacle.apis.core.podspec;

import io.binnacle.apis.kind.DisabledFeature;
import java.util.List;

/// The fields of a pod specification whose feature gates are disabled.
public final class DisabledPodFeatures {
  private static final List<DisabledFeature> ALL =
      List.of(
          DisabledFeature.of(
              "ContainerStopSignals",
              "containers.*.lifecycle?.stopSignal",
              "initContainers.*.lifecycle?.stopSignal",
              "ephemeralContainers.*.lifecycle?.stopSignal"),
          DisabledFeature.of(
              "ClusterTrustBundleProjection", "volumes.*.projected.sources.*.clusterTrustBundle"),
          DisabledFeature.of(
              "PodCertificateRequest", "volumes.*.projected.sources.*.podCertificate"),
          DisabledFeature.of("GenericWorkload", "schedulingGroup"));

  private DisabledPodFeatures() {}

  /// Returns the features for a kind that has its pod specification at a path.
  public static List<DisabledFeature> at(String podSpec) {
    return ALL.stream().map(feature -> feature.below(podSpec)).toList();
  }
}
