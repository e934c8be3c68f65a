package io.binnacle.admission.serviceaccount;

import static io.binnacle.admission.AdmissionRequests.allContainers;
import static io.binnacle.admission.AdmissionRequests.ephemeralContainers;

import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.LocalObjectReference;
import io.binnacle.views.core.v1.ObjectReference;
import io.binnacle.views.core.v1.PodSpec;
import io.binnacle.views.core.v1.ServiceAccount;
import io.binnacle.views.core.v1.Volume;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks the secrets that a pod refers to against those that its service account lists. Pure.
final class SecretReferences {
  private SecretReferences() {}

  /// Whether the pod refers to any secret.
  static boolean existIn(PodSpec spec) {
    return Stream.of(
            spec.volumes().stream().flatMap(SecretReferences::secretsOf),
            allContainers(spec).stream().flatMap(SecretReferences::usesOf).map(Use::secret),
            spec.imagePullSecrets().stream().map(LocalObjectReference::name))
        .flatMap(names -> names)
        .anyMatch(name -> !name.isEmpty());
  }

  /// Has an empty name for each source that the volume lacks.
  private static Stream<String> secretsOf(Volume volume) {
    return Stream.concat(
        Stream.of(
            volume.azureFile().secretName(),
            volume.cephfs().secretRef().name(),
            volume.cinder().secretRef().name(),
            volume.flexVolume().secretRef().name(),
            volume.rbd().secretRef().name(),
            volume.secret().secretName(),
            volume.scaleIO().secretRef().name(),
            volume.iscsi().secretRef().name(),
            volume.storageos().secretRef().name(),
            volume.csi().nodePublishSecretRef().name()),
        volume.projected().sources().stream().map(source -> source.secret().name()));
  }

  /// The error for a secret that the service account does not list, in upstream's words.
  static Optional<String> podError(PodSpec spec, ServiceAccount account) {
    Stream<Use> ofVolumes =
        spec.volumes().stream()
            .map(volume -> volume.secret().secretName())
            .filter(secret -> !secret.isEmpty())
            .map(secret -> new Use("volume with ", secret));
    return firstError(ofVolumes, account)
        .or(() -> firstError(usesOf(spec.initContainers(), "init container "), account))
        .or(() -> firstError(usesOf(spec.containers(), "container "), account))
        .or(() -> imagePullSecretError(spec.imagePullSecrets(), account));
  }

  static Optional<String> ephemeralContainersError(PodSpec spec, ServiceAccount account) {
    return firstError(usesOf(ephemeralContainers(spec), "ephemeral container "), account);
  }

  private static Optional<String> firstError(Stream<Use> uses, ServiceAccount account) {
    Set<String> allowed = names(account.secrets().stream().map(ObjectReference::name));
    return uses.filter(use -> !allowed.contains(use.secret()))
        .findFirst()
        .map(
            use ->
                "%ssecret.secretName=\"%s\" is not allowed because service account %s does not reference that secret"
                    .formatted(use.place(), use.secret(), account.name()));
  }

  private static Optional<String> imagePullSecretError(
      List<LocalObjectReference> secrets, ServiceAccount account) {
    Set<String> allowed =
        names(account.imagePullSecrets().stream().map(LocalObjectReference::name));
    for (int i = 0; i < secrets.size(); i++) {
      if (!allowed.contains(secrets.get(i).name())) {
        return Optional.of(
            "imagePullSecrets[%s].name=\"%s\" is not allowed because service account %s does not reference that imagePullSecret"
                .formatted(i, secrets.get(i).name(), account.name()));
      }
    }
    return Optional.empty();
  }

  /// @param place the start of an error message
  private record Use(String place, String secret) {}

  private static Stream<Use> usesOf(List<Container> containers, String containerType) {
    return containers.stream()
        .flatMap(SecretReferences::usesOf)
        .map(use -> new Use(containerType + use.place(), use.secret()));
  }

  private static Stream<Use> usesOf(Container container) {
    String with = container.name() + " with ";
    return Stream.concat(
        container.env().stream()
            .filter(env -> env.valueFrom().secretKeyRef().isPresent())
            .map(
                env ->
                    new Use(
                        with + "envVar " + env.name() + " referencing ",
                        env.valueFrom().secretKeyRef().name())),
        container.envFrom().stream()
            .filter(source -> source.secretRef().isPresent())
            .map(source -> new Use(with + "envFrom referencing ", source.secretRef().name())));
  }

  private static Set<String> names(Stream<String> names) {
    return names.filter(name -> !name.isEmpty()).collect(Collectors.toSet());
  }
}
