package io.binnacle.admission.serviceaccount;

import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks the secrets that a pod refers to against those that its service account lists. Pure.
final class SecretReferences {
  /// The fields of volume sources that refer to a secret.
  private static final List<List<String>> VOLUME_FIELDS =
      List.of(
          List.of("azureFile", "secretName"),
          List.of("cephfs", "secretRef", "name"),
          List.of("cinder", "secretRef", "name"),
          List.of("flexVolume", "secretRef", "name"),
          List.of("rbd", "secretRef", "name"),
          List.of("secret", "secretName"),
          List.of("scaleIO", "secretRef", "name"),
          List.of("iscsi", "secretRef", "name"),
          List.of("storageos", "secretRef", "name"),
          List.of("csi", "nodePublishSecretRef", "name"));

  private SecretReferences() {}

  /// Whether the pod refers to any secret.
  static boolean existIn(ObjectValue pod) {
    Stream<String> ofVolumes =
        pod.objects("spec", "volumes").stream()
            .flatMap(
                volume ->
                    Stream.concat(
                        VOLUME_FIELDS.stream()
                            .flatMap(path -> volume.text(path.toArray(String[]::new)).stream()),
                        volume.objects("projected", "sources").stream()
                            .flatMap(source -> source.text("secret", "name").stream())));
    Stream<String> ofContainers =
        Stream.of("initContainers", "containers", "ephemeralContainers")
            .flatMap(field -> pod.objects("spec", field).stream())
            .flatMap(
                container ->
                    Stream.concat(
                        variables(container).map(Variable::secret), envFromSecrets(container)));
    Stream<String> ofImages =
        pod.objects("spec", "imagePullSecrets").stream()
            .flatMap(secret -> secret.text("name").stream());
    return Stream.of(ofVolumes, ofContainers, ofImages)
        .flatMap(names -> names)
        .anyMatch(name -> !name.isEmpty());
  }

  /// The error for a secret that the service account does not list, in upstream's words.
  static Optional<String> podError(ObjectValue pod, ObjectValue account) {
    Set<String> allowed = names(account, "secrets");
    String name = account.text("metadata", "name").orElse("");
    Optional<String> ofVolumes =
        pod.objects("spec", "volumes").stream()
            .flatMap(volume -> volume.text("secret", "secretName").stream())
            .filter(secret -> !allowed.contains(secret))
            .findFirst()
            .map(secret -> "volume with " + notAllowed(secret, name));
    return ofVolumes
        .or(() -> containerError(pod, "initContainers", "init container ", allowed, name))
        .or(() -> containerError(pod, "containers", "container ", allowed, name))
        .or(() -> imagePullSecretError(pod, account, name));
  }

  static Optional<String> ephemeralContainersError(ObjectValue pod, ObjectValue account) {
    Set<String> allowed = names(account, "secrets");
    String name = account.text("metadata", "name").orElse("");
    return containerError(pod, "ephemeralContainers", "ephemeral container ", allowed, name);
  }

  private static Optional<String> containerError(
      ObjectValue pod, String field, String containerType, Set<String> allowed, String account) {
    return pod.objects("spec", field).stream()
        .flatMap(
            container -> {
              String prefix = containerType + container.text("name").orElse("") + " with ";
              Stream<String> ofVariables =
                  variables(container)
                      .filter(variable -> !allowed.contains(variable.secret()))
                      .map(
                          variable ->
                              prefix
                                  + "envVar "
                                  + variable.name()
                                  + " referencing "
                                  + notAllowed(variable.secret(), account));
              Stream<String> ofEnvFrom =
                  envFromSecrets(container)
                      .filter(secret -> !allowed.contains(secret))
                      .map(secret -> prefix + "envFrom referencing " + notAllowed(secret, account));
              return Stream.concat(ofVariables, ofEnvFrom);
            })
        .findFirst();
  }

  private static Optional<String> imagePullSecretError(
      ObjectValue pod, ObjectValue account, String name) {
    Set<String> allowed = names(account, "imagePullSecrets");
    List<String> pullSecrets =
        pod.objects("spec", "imagePullSecrets").stream()
            .map(secret -> secret.text("name").orElse(""))
            .toList();
    for (int i = 0; i < pullSecrets.size(); i++) {
      if (!allowed.contains(pullSecrets.get(i))) {
        return Optional.of(
            "imagePullSecrets["
                + i
                + "].name=\""
                + pullSecrets.get(i)
                + "\" is not allowed because service account "
                + name
                + " does not reference that imagePullSecret");
      }
    }
    return Optional.empty();
  }

  private static String notAllowed(String secret, String account) {
    return "secret.secretName=\""
        + secret
        + "\" is not allowed because service account "
        + account
        + " does not reference that secret";
  }

  private record Variable(String name, String secret) {}

  private static Stream<Variable> variables(ObjectValue container) {
    return container.objects("env").stream()
        .filter(variable -> variable.object("valueFrom", "secretKeyRef").isPresent())
        .map(
            variable ->
                new Variable(
                    variable.text("name").orElse(""),
                    variable.text("valueFrom", "secretKeyRef", "name").orElse("")));
  }

  private static Stream<String> envFromSecrets(ObjectValue container) {
    return container.objects("envFrom").stream()
        .filter(source -> source.object("secretRef").isPresent())
        .map(source -> source.text("secretRef", "name").orElse(""));
  }

  private static Set<String> names(ObjectValue account, String field) {
    return account.objects(field).stream()
        .flatMap(reference -> reference.text("name").stream())
        .collect(Collectors.toSet());
  }
}
