package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apis.kind.GatedFeature;
import io.binnacle.apis.kind.GatedFields;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The fields of a pod specification that have feature gates.
public final class GatedPodFields {
  private static final List<GatedFields> ALL =
      List.of(
          inContainers(FeatureGate.CONTAINER_STOP_SIGNALS.gateName(), "lifecycle?.stopSignal"),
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
          GatedFields.of(FeatureGate.EMPTY_DIR_VOLUME_MODE, "volumes.*.emptyDir.mode"),
          GatedFields.of(
                  FeatureGate.ATOMIC_WRITE_VOLUME_USER_FIELDS,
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
          inContainers("CgroupNamespacesSupport", "hostCgroupNamespace"),
          inContainers("CgroupOptions", "securityContext.cgroupOptions"),
          inContainers("VolumeBindMountOptions", "volumeMounts.*.bindMountOptions"),
          inContainers(
              FeatureGate.GRPC_CONTAINER_PROBE_TLS.gateName(),
              "livenessProbe.grpc.mode",
              "readinessProbe.grpc.mode",
              "startupProbe.grpc.mode"),
          inContainers(
              FeatureGate.H2C_CONTAINER_PROBE.gateName(),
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
