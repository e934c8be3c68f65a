package io.binnacle.apis.core.podspec;

import java.util.ArrayList;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apis.kind.GatedFeature;
import io.binnacle.apis.kind.GatedFields;
import java.util.List;
import java.util.stream.Stream;

/// The fields of a pod specification that have feature gates.
public final class GatedPodFields {
  private static final List<GatedFields> ALL =
      List.of(
          inContainers("ContainerStopSignals", "lifecycle?.stopSignal"),
          GatedFields.of(
              FeatureGate.CLUSTER_TRUST_BUNDLE_PROJECTION,
              "volumes.*.projected.sources.*.clusterTrustBundle"),
          GatedFields.of(
              FeatureGate.POD_CERTIFICATE_REQUEST, "volumes.*.projected.sources.*.podCertificate"),
          GatedFields.of("GenericWorkload", "schedulingGroup"),
          GatedFields.of("GenericWorkload", "workloadRef"),
          GatedFields.of(FeatureGate.HOSTNAME_OVERRIDE, "hostnameOverride"),
          inContainers(FeatureGate.ENV_FILES.gateName(), "env.*.valueFrom.fileKeyRef"),
          GatedFields.of("EvictionRequestAPI", "evictionResponders"),
          GatedFields.of("EmptyDirVolumeMode", "volumes.*.emptyDir.mode"),
          GatedFields.of(
                  "AtomicWriteVolumeUserFields",
                  "configMap.defaultUser",
                  "configMap.items.*.user",
                  "downwardAPI.defaultUser",
                  "downwardAPI.items.*.user",
                  "secret.defaultUser",
                  "secret.items.*.user",
                  "projected.defaultUser",
                  "projected.sources.*.*.user",
                  "projected.sources.*.*.items.*.user")
              .below("volumes.*"),
          inContainers("VolumeBindMountOptions", "volumeMounts.*.bindMountOptions"),
          inContainers(
              "GRPCContainerProbeTLS",
              "livenessProbe.grpc.mode",
              "readinessProbe.grpc.mode",
              "startupProbe.grpc.mode"),
          inContainers(
              "H2CContainerProbe",
              "livenessProbe.httpGet.protocol",
              "readinessProbe.httpGet.protocol",
              "startupProbe.httpGet.protocol",
              "lifecycle.*.httpGet.protocol"));

  private GatedPodFields() {}

  /// Returns the features for a kind that has its pod specification at a path.
  public static List<GatedFeature> at(String podSpec) {
    List<GatedFeature> features = new ArrayList<>();
    ALL.forEach(feature -> features.add(feature.below(podSpec)));
    features.addAll(GatedPodPart.at(podSpec));
    features.add(new InitContainerAnnotations(podSpec));
    return List.copyOf(features);
  }

  private static GatedFields inContainers(String gate, String... paths) {
    return GatedFields.of(
        gate,
        Stream.of("containers", "initContainers", "ephemeralContainers")
            .flatMap(list -> Stream.of(paths).map(path -> list + ".*." + path))
            .toArray(String[]::new));
  }
}
