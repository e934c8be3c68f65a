package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.warning.AddressWarnings;
import io.binnacle.apis.warning.FractionalByteWarnings;
import io.binnacle.apis.warning.NodeLabelWarnings;
import io.binnacle.apis.warning.VolumeSourceWarnings;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Warns of deprecated fields and likely mistakes in a pod or a pod template. Pure.
public final class PodWarnings {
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

  public static void checkPod(ValidatedField pod, WarningList warnings) {
    new PodWarnings(pod, /* isTemplate= */ false, warnings).check();
  }

  static void checkTemplate(ValidatedField template, WarningList warnings) {
    new PodWarnings(template, /* isTemplate= */ true, warnings).check();
  }

  private void check() {
    checkPlacement();
    checkReplaced("scheduler.alpha.kubernetes.io/critical-pod", "v1.16", "priorityClassName");
    checkReplaced("security.alpha.kubernetes.io/sysctls", "v1.11", "sysctls");
    checkReplaced("security.alpha.kubernetes.io/unsafe-sysctls", "v1.11", "sysctls");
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
    List<ValidatedField> containers = Containers.all(spec);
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
    AffinityRules.podTerms(spec.field("affinity")).forEach(this::warnOfNullSelector);
    for (ValidatedField server : spec.field("dnsConfig", "nameservers").items()) {
      AddressWarnings.checkAddress(server, warnings);
    }
    for (ValidatedField alias : spec.field("hostAliases").items()) {
      AddressWarnings.checkAddress(alias.field("ip"), warnings);
    }
  }

  /// Checks the fields that decide on which node the pod runs.
  private void checkPlacement() {
    ValidatedField selector = spec.field("nodeSelector");
    for (String label : selector.keys()) {
      NodeLabelWarnings.deprecation(label, selector.features())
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
      NodeLabelWarnings.deprecation(key.text(), key.features())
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

  private void checkVolume(ValidatedField volume) {
    VolumeSourceWarnings.check(
        volume,
        warnings,
        "photonPersistentDisk",
        "gitRepo",
        "scaleIO",
        "flocker",
        "storageos",
        "quobyte",
        "glusterfs");
    FractionalByteWarnings.checkClaim(
        volume.field("ephemeral", "volumeClaimTemplate", "spec"), warnings);
    VolumeSourceWarnings.check(volume, warnings, "cephfs", "rbd");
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
    if (!owner.field("securityContext", "seccompProfile").isPresent()) {
      checkReplaced(key, "v1.27", "seccompProfile");
    }
  }

  /// Warns of an annotation that a field has replaced.
  private void checkReplaced(String key, String since, String field) {
    ValidatedField annotation = annotations.entry(key);
    if (annotation.isPresent()) {
      warnings.add(
          "%s: non-functional in %s+; use the \"%s\" field instead"
              .formatted(annotation.path(), since, field));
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
