package io.binnacle.admission.node;

import static io.binnacle.admission.AdmissionRequests.allContainers;

import io.binnacle.views.View;
import io.binnacle.views.core.v1.EnvFromSource;
import io.binnacle.views.core.v1.EnvVarSource;
import io.binnacle.views.core.v1.PodSpec;
import io.binnacle.views.core.v1.Volume;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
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
  static Optional<String> first(PodSpec spec) {
    if (!spec.serviceAccountName().isEmpty()) {
      return Optional.of("serviceaccounts");
    }
    if (!spec.imagePullSecrets().isEmpty()
        || isUsedByContainers(spec, EnvFromSource::secretRef, EnvVarSource::secretKeyRef)
        || spec.volumes().anyMatch(MirrorPodReferences::hasSecret)) {
      return Optional.of("secrets");
    }
    if (isUsedByContainers(spec, EnvFromSource::configMapRef, EnvVarSource::configMapKeyRef)
        || spec.volumes().anyMatch(MirrorPodReferences::hasConfigMap)) {
      return Optional.of("configmaps");
    }
    if (!spec.resourceClaims().isEmpty()) {
      return Optional.of("resourceclaims");
    }
    return spec.volumes().stream().flatMap(MirrorPodReferences::references).findFirst();
  }

  private static boolean isUsedByContainers(
      PodSpec spec, Function<EnvFromSource, View<?>> whole, Function<EnvVarSource, View<?>> key) {
    return allContainers(spec).stream()
        .anyMatch(
            container ->
                container.envFrom().anyMatch(source -> whole.apply(source).isPresent())
                    || container.env().anyMatch(env -> key.apply(env.valueFrom()).isPresent()));
  }

  private static boolean hasSecret(Volume volume) {
    return volume.secret().isPresent()
        || volume.azureFile().isPresent()
        || volume.projected().sources().anyMatch(source -> source.secret().isPresent())
        || volume.json().names().stream()
            .flatMap(type -> volume.json().object(type).stream())
            .anyMatch(
                source ->
                    SECRET_REFERENCES.stream().anyMatch(name -> source.object(name).isPresent()));
  }

  private static boolean hasConfigMap(Volume volume) {
    return volume.configMap().isPresent()
        || volume.projected().sources().anyMatch(source -> source.configMap().isPresent());
  }

  private static Stream<String> references(Volume volume) {
    return Stream.concat(
        volume.json().names().stream()
            .flatMap(type -> Optional.ofNullable(VOLUME_REFERENCES.get(type)).stream()),
        volume.projected().sources().stream()
            .flatMap(source -> source.json().names().stream())
            .flatMap(type -> Optional.ofNullable(PROJECTED_REFERENCES.get(type)).stream()));
  }
}
