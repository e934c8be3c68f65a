package io.binnacle.apis.core.podspec;

import io.binnacle.apis.kind.GatedFields;
import java.util.List;

/// The fields of a pod specification that have feature gates.
public final class GatedPodFields {
  private static final List<GatedFields> ALL =
      List.of(
          GatedFields.of(
              "ContainerStopSignals",
              "containers.*.lifecycle?.stopSignal",
              "initContainers.*.lifecycle?.stopSignal",
              "ephemeralContainers.*.lifecycle?.stopSignal"),
          GatedFields.of(
              "ClusterTrustBundleProjection", "volumes.*.projected.sources.*.clusterTrustBundle"),
          GatedFields.of("PodCertificateRequest", "volumes.*.projected.sources.*.podCertificate"),
          GatedFields.of("GenericWorkload", "schedulingGroup"));

  private GatedPodFields() {}

  /// Returns the features for a kind that has its pod specification at a path.
  public static List<GatedFields> at(String podSpec) {
    return ALL.stream().map(feature -> feature.below(podSpec)).toList();
  }
}
