package io.binnacle.apis.core.podspec;

import io.binnacle.apis.kind.DisabledFeatureGate;
import java.util.List;

/// The fields of a pod specification whose feature gates are disabled.
public final class DisabledPodFeatures {
  private static final List<DisabledFeatureGate> ALL =
      List.of(
          DisabledFeatureGate.of(
              "ContainerStopSignals",
              "containers.*.lifecycle?.stopSignal",
              "initContainers.*.lifecycle?.stopSignal",
              "ephemeralContainers.*.lifecycle?.stopSignal"),
          DisabledFeatureGate.of(
              "ClusterTrustBundleProjection", "volumes.*.projected.sources.*.clusterTrustBundle"),
          DisabledFeatureGate.of(
              "PodCertificateRequest", "volumes.*.projected.sources.*.podCertificate"),
          DisabledFeatureGate.of("GenericWorkload", "schedulingGroup"));

  private DisabledPodFeatures() {}

  /// Returns the features for a kind that has its pod specification at a path.
  public static List<DisabledFeatureGate> at(String podSpec) {
    return ALL.stream().map(feature -> feature.below(podSpec)).toList();
  }
}
