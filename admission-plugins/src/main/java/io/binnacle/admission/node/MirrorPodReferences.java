package io.binnacle.admission.node;

import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds references of a pod to other API objects, such as Secrets. Mirror pods must not have any:
/// a kubelet could otherwise create a pod to get access to these objects.
final class MirrorPodReferences {
  /// The fields in which volume sources of various types refer to a Secret.
  private static final List<String> SECRET_REFERENCES =
      List.of("secretRef", "nodePublishSecretRef");

  /// The referenced resources in kube-apiserver's words, by the type of the volume.
  private static final Map<String, String> VOLUME_REFERENCES =
      Map.of(
          "configMap", "configmaps (via configmap volumes)",
          "secret", "secrets (via secret volumes)",
          "csi", "csidrivers (via CSI volumes)",
          "glusterfs", "endpoints (via glusterFS volumes)",
          "persistentVolumeClaim", "persistentvolumeclaims",
          "ephemeral", "persistentvolumeclaims (via ephemeral volumes)",
          "azureFile", "secrets (via azureFile volumes)");

  private static final Map<String, String> PROJECTED_REFERENCES =
      Map.of(
          "configMap", "configmaps (via projected volumes)",
          "secret", "secrets (via projected volumes)",
          "serviceAccountToken", "serviceaccounts (via projected volumes)",
          "clusterTrustBundle", "clustertrustbundles",
          "podCertificate", "podcertificates");

  private MirrorPodReferences() {}

  /// Returns the resource of the first reference, as kube-apiserver's error names it.
  static Optional<String> first(ObjectValue pod) {
    if (!pod.text("spec", "serviceAccountName").orElse("").isEmpty()) {
      return Optional.of("serviceaccounts");
    }
    List<ObjectValue> volumes = pod.objects("spec", "volumes");
    if (!pod.items("spec", "imagePullSecrets").isEmpty()
        || isUsedByContainers(pod, "secretRef", "secretKeyRef")
        || volumes.stream().anyMatch(MirrorPodReferences::hasSecret)) {
      return Optional.of("secrets");
    }
    if (isUsedByContainers(pod, "configMapRef", "configMapKeyRef")
        || volumes.stream().anyMatch(MirrorPodReferences::hasConfigMap)) {
      return Optional.of("configmaps");
    }
    if (!pod.items("spec", "resourceClaims").isEmpty()) {
      return Optional.of("resourceclaims");
    }
    return volumes.stream().flatMap(MirrorPodReferences::references).findFirst();
  }

  private static boolean isUsedByContainers(
      ObjectValue pod, String envFromField, String valueFromField) {
    return Stream.of("containers", "initContainers", "ephemeralContainers")
        .flatMap(containers -> pod.objects("spec", containers).stream())
        .anyMatch(
            container ->
                container.objects("envFrom").stream()
                        .anyMatch(source -> source.object(envFromField).isPresent())
                    || container.objects("env").stream()
                        .anyMatch(
                            variable -> variable.object("valueFrom", valueFromField).isPresent()));
  }

  private static boolean hasSecret(ObjectValue volume) {
    return volume.object("secret").isPresent()
        || volume.object("azureFile").isPresent()
        || hasProjectedSource(volume, "secret")
        || volume.names().stream()
            .flatMap(type -> volume.object(type).stream())
            .anyMatch(
                source ->
                    SECRET_REFERENCES.stream().anyMatch(name -> source.object(name).isPresent()));
  }

  private static boolean hasConfigMap(ObjectValue volume) {
    return volume.object("configMap").isPresent() || hasProjectedSource(volume, "configMap");
  }

  private static boolean hasProjectedSource(ObjectValue volume, String type) {
    return volume.objects("projected", "sources").stream().anyMatch(source -> source.has(type));
  }

  private static Stream<String> references(ObjectValue volume) {
    return Stream.concat(
        volume.names().stream()
            .flatMap(type -> Optional.ofNullable(VOLUME_REFERENCES.get(type)).stream()),
        volume.objects("projected", "sources").stream()
            .flatMap(source -> source.names().stream())
            .flatMap(type -> Optional.ofNullable(PROJECTED_REFERENCES.get(type)).stream()));
  }
}
