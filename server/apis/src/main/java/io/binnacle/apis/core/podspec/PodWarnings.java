package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.warning.AddressWarnings;
import io.binnacle.apis.warning.FractionalByteWarnings;
import io.binnacle.apis.warning.NodeLabelWarnings;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Warns of deprecated fields and likely mistakes in a pod or a pod template. Pure.
public final class PodWarnings {
  private static final Map<String, String> DEPRECATED_ANNOTATIONS = annotationWarnings();
  private static final Map<String, String> VOLUME_SOURCES = volumeWarnings();

  private final ValidatedField spec;
  private final ValidatedField annotations;
  private final boolean isTemplate;
  private final WarningList warnings;

  private PodWarnings(ValidatedField pod, boolean isTemplate, WarningList warnings) {
    this.spec = pod.field("spec");
    this.annotations = pod.field("metadata", "annotations");
    this.isTemplate = isTemplate;
    this.warnings = warnings;
  }

  private static Map<String, String> annotationWarnings() {
    Map<String, String> deprecations = new LinkedHashMap<>();
    deprecations.put(
        "scheduler.alpha.kubernetes.io/critical-pod",
        "non-functional in v1.16+; use the \"priorityClassName\" field instead");
    deprecations.put(
        "security.alpha.kubernetes.io/sysctls",
        "non-functional in v1.11+; use the \"sysctls\" field instead");
    deprecations.put(
        "security.alpha.kubernetes.io/unsafe-sysctls",
        "non-functional in v1.11+; use the \"sysctls\" field instead");
    return deprecations;
  }

  /// Returns why each volume source is deprecated, in the order of the warnings.
  private static Map<String, String> volumeWarnings() {
    Map<String, String> deprecations = new LinkedHashMap<>();
    deprecations.put("photonPersistentDisk", "deprecated in v1.11, non-functional in v1.16+");
    deprecations.put("gitRepo", "deprecated in v1.11, and disabled by default in v1.33+");
    deprecations.put("scaleIO", "deprecated in v1.16, non-functional in v1.22+");
    deprecations.put("flocker", "deprecated in v1.22, non-functional in v1.25+");
    deprecations.put("storageos", "deprecated in v1.22, non-functional in v1.25+");
    deprecations.put("quobyte", "deprecated in v1.22, non-functional in v1.25+");
    deprecations.put("glusterfs", "deprecated in v1.25, non-functional in v1.26+");
    deprecations.put("ephemeral", ""); // Not deprecated: only its claim template is checked.
    deprecations.put("cephfs", "deprecated in v1.28, non-functional in v1.31+");
    deprecations.put("rbd", "deprecated in v1.28, non-functional in v1.31+");
    return deprecations;
  }

  public static void checkPod(ValidatedField pod, WarningList warnings) {
    new PodWarnings(pod, /* isTemplate= */ false, warnings).check();
  }

  static void checkTemplate(ValidatedField template, WarningList warnings) {
    new PodWarnings(template, /* isTemplate= */ true, warnings).check();
  }

  private void check() {
    checkPlacement();
    DEPRECATED_ANNOTATIONS.forEach(
        (key, why) -> {
          if (annotations.entry(key).isPresent()) {
            warnings.add(annotations.entry(key).path() + ": " + why);
          }
        });
    spec.field("volumes").items().forEach(this::checkVolume);
    VolumePathConflictWarnings.check(spec.field("volumes").items(), warnings);
    warnOfDuplicates(spec.field("hostAliases"), "ip");
    warnOfDuplicates(spec.field("imagePullSecrets"), "name");
    for (ValidatedField secret : spec.field("imagePullSecrets").items()) {
      if (secret.field("name").isEmpty()) {
        warnings.add(secret.field("name").path() + ": invalid empty name \"\"");
      }
    }
    FractionalByteWarnings.check(spec.field("overhead"), "memory", warnings);
    FractionalByteWarnings.check(spec.field("overhead"), "ephemeral-storage", warnings);
    checkSeccomp(spec, "seccomp.security.alpha.kubernetes.io/pod");
    List<ValidatedField> containers = containers();
    for (ValidatedField container : containers) {
      checkSeccomp(
          container,
          "container.seccomp.security.alpha.kubernetes.io/" + container.field("name").text());
      checkAppArmor(container);
      ContainerWarnings.check(container, warnings);
    }
    PortWarnings.check(containers, warnings);
    ValidatedField gracePeriod = spec.field("terminationGracePeriodSeconds");
    if (gracePeriod.integer().orElse(0) < 0) {
      warnings.add(
          gracePeriod.path()
              + ": must be >= 0; negative values are invalid and will be treated as 1");
    }
    for (String kind : List.of("podAffinity", "podAntiAffinity")) {
      checkAffinity(spec.field("affinity", kind));
    }
    for (ValidatedField server : spec.field("dnsConfig", "nameservers").items()) {
      AddressWarnings.checkAddress(server, warnings);
    }
    for (ValidatedField alias : spec.field("hostAliases").items()) {
      AddressWarnings.checkAddress(alias.field("ip"), warnings);
    }
  }

  private List<ValidatedField> containers() {
    return Stream.of("initContainers", "containers", "ephemeralContainers")
        .flatMap(list -> spec.field(list).items().stream())
        .toList();
  }

  /// Checks the fields that decide on which node the pod runs.
  private void checkPlacement() {
    ValidatedField selector = spec.field("nodeSelector");
    for (String label : selector.keys()) {
      NodeLabelWarnings.deprecation(label)
          .ifPresent(why -> warnings.add(selector.entry(label).path() + ": " + why));
    }
    ValidatedField nodes = spec.field("affinity", "nodeAffinity");
    for (ValidatedField term :
        nodes
            .field("requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms")
            .items()) {
      NodeLabelWarnings.checkKeys(term, warnings);
    }
    for (ValidatedField term :
        nodes.field("preferredDuringSchedulingIgnoredDuringExecution").items()) {
      NodeLabelWarnings.checkKeysAndValues(term.field("preference"), warnings);
    }
    for (ValidatedField spread : spec.field("topologySpreadConstraints").items()) {
      ValidatedField key = spread.field("topologyKey");
      NodeLabelWarnings.deprecation(key.text())
          .ifPresent(why -> warnings.add(key.path() + ": " + key.text() + " is " + why));
      warnOfNullSelector(spread);
    }
  }

  private void warnOfNullSelector(ValidatedField term) {
    ValidatedField selector = term.field("labelSelector");
    if (!selector.isPresent()) {
      warnings.add(selector.path() + ": a null labelSelector results in matching no pod");
    }
  }

  private void checkAffinity(ValidatedField affinity) {
    affinity
        .field("requiredDuringSchedulingIgnoredDuringExecution")
        .items()
        .forEach(this::warnOfNullSelector);
    for (ValidatedField preference :
        affinity.field("preferredDuringSchedulingIgnoredDuringExecution").items()) {
      warnOfNullSelector(preference.field("podAffinityTerm"));
    }
  }

  private void checkVolume(ValidatedField volume) {
    VOLUME_SOURCES.forEach(
        (source, why) -> {
          if (!why.isEmpty() && volume.field(source).isPresent()) {
            // Upstream's message spells this field differently.
            String path =
                source.equals("storageos")
                    ? volume.path() + ".storageOS"
                    : volume.field(source).path();
            warnings.add(path + ": " + why);
          } else if (source.equals("ephemeral")) {
            FractionalByteWarnings.checkClaim(
                volume.field("ephemeral", "volumeClaimTemplate", "spec"), warnings);
          }
        });
  }

  private void warnOfDuplicates(ValidatedField list, String member) {
    Set<String> seen = new HashSet<>();
    for (ValidatedField item : list.items()) {
      ValidatedField value = item.field(member);
      if (!seen.add(value.text())) {
        warnings.add(value.path() + ": duplicate " + member + " \"" + value.text() + "\"");
      }
    }
  }

  private void checkSeccomp(ValidatedField owner, String key) {
    if (!owner.field("securityContext", "seccompProfile").isPresent()
        && annotations.entry(key).isPresent()) {
      warnings.add(
          annotations.entry(key).path()
              + ": non-functional in v1.27+; use the \"seccompProfile\" field instead");
    }
  }

  private void checkAppArmor(ValidatedField container) {
    String key = "container.apparmor.security.beta.kubernetes.io/" + container.field("name").text();
    ValidatedField annotation = annotations.entry(key);
    if (!isTemplate
        || container.field("securityContext", "appArmorProfile").isPresent()
        || !annotation.isPresent()) {
      return;
    }
    if (!AppArmorProfile.matches(
        annotation.text(), spec.field("securityContext", "appArmorProfile"))) {
      warnings.add(
          annotation.path()
              + ": deprecated since v1.30; use the \"appArmorProfile\" field instead");
    }
  }

  /// Compares the AppArmor profile in the deprecated annotation with the field that replaced it.
  private static final class AppArmorProfile {
    private static final String LOCAL = "localhost/";

    private AppArmorProfile() {}

    static boolean matches(String annotation, ValidatedField profile) {
      String type = profile.field("type").text();
      return switch (annotation) {
        case "unconfined" -> type.equals("Unconfined");
        case "runtime/default" -> type.equals("RuntimeDefault");
        default ->
            annotation.startsWith(LOCAL)
                && type.equals("Localhost")
                && profile
                    .field("localhostProfile")
                    .text()
                    .equals(annotation.substring(LOCAL.length()));
      };
    }
  }
}
