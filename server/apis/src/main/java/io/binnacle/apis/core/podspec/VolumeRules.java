package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.core.volume.CsiDriverNameRules;
import io.binnacle.apis.core.volume.InTreeVolumeRules;
import io.binnacle.apis.core.volume.PersistentVolumeClaimRules;
import io.binnacle.apis.validation.PathRules;
import io.binnacle.apis.validation.ResourceRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Validates the volumes of a pod, as upstream's `ValidateVolumes` and `validateVolumeSource` do: a
/// volume has a unique name and exactly one source.
final class VolumeRules {
  private static final int MAX_ISCSI_NAMES_LENGTH = 64;

  private VolumeRules() {}

  /// Validates the volumes of a pod.
  ///
  /// @param podName the pod's name; empty in a template
  /// @return the valid volumes, by name
  static Map<String, ValidatedField> check(
      ValidatedField volumes, String podName, PodValidationOptions options) {
    Set<String> generatedClaims = new HashSet<>();
    for (ValidatedField volume : volumes.items()) {
      if (!podName.isEmpty() && volume.field("ephemeral").isPresent()) {
        generatedClaims.add(podName + "-" + volume.field("name").text());
      }
    }
    Map<String, ValidatedField> valid = new HashMap<>();
    for (ValidatedField volume : volumes.items()) {
      List<FieldError> errors = new ArrayList<>();
      ValidatedField checked = volume.collectingErrorsIn(errors);
      checkSource(checked, podName, options);
      ValidatedField name = checked.field("name");
      name.checkRequired(NameRules::dnsLabel);
      if (valid.containsKey(name.text())) {
        name.reportDuplicate();
      }
      if (errors.isEmpty()) {
        valid.put(name.text(), volume);
      }
      errors.forEach(volume::report);
      ValidatedField claim = volume.field("persistentVolumeClaim");
      if (claim.isPresent() && generatedClaims.contains(claim.field("claimName").text())) {
        claim
            .field("claimName")
            .reportInvalid("must not reference a PVC that gets created for an ephemeral volume");
      }
    }
    return valid;
  }

  /// The types of sources in upstream's order: if a volume has two sources, the later one in this
  /// list is reported.
  private static final List<String> SOURCES =
      List.of(
          "emptyDir",
          "hostPath",
          "gitRepo",
          "gcePersistentDisk",
          "awsElasticBlockStore",
          "secret",
          "nfs",
          "iscsi",
          "glusterfs",
          "flocker",
          "persistentVolumeClaim",
          "rbd",
          "cinder",
          "cephfs",
          "quobyte",
          "downwardAPI",
          "fc",
          "flexVolume",
          "configMap",
          "azureFile",
          "vsphereVolume",
          "photonPersistentDisk",
          "portworxVolume",
          "azureDisk",
          "storageos",
          "projected",
          "scaleIO",
          "csi",
          "ephemeral",
          "image");

  /// Types of sources whose name upstream misspells in the error for a second source.
  private static final Map<String, String> MISSPELLED =
      Map.of("cephfs", "cephFS", "downwardAPI", "downwarAPI");

  private static void checkSource(
      ValidatedField volume, String podName, PodValidationOptions options) {
    boolean found = false;
    for (String kind : SOURCES) {
      if (!volume.object().has(kind)) {
        continue;
      }
      ValidatedField source = volume.field(kind);
      if (found) {
        volume
            .field(MISSPELLED.getOrDefault(kind, kind))
            .reportForbidden("may not specify more than 1 volume type");
      } else {
        found = true;
        source.checkUnlessKnownValid(changed -> checkSourceOfKind(kind, changed, options));
        if (kind.equals("ephemeral")) {
          checkClaimName(volume, podName);
        }
      }
      if (kind.equals("iscsi")) {
        checkIscsiNameLength(volume);
      }
    }
    if (!found) {
      volume.reportRequired("must specify a volume type");
    }
  }

  private static void checkSourceOfKind(
      String kind, ValidatedField source, PodValidationOptions options) {
    switch (kind) {
      case "emptyDir" -> {
        ValidatedField limit = source.field("sizeLimit");
        if (ResourceRules.valueOf(limit).signum() < 0) {
          limit.reportForbidden("SizeLimit field must be a valid resource quantity");
        }
        long mode = source.field("mode").integer().orElse(0);
        if (mode < 0 || mode > 01777) {
          source
              .field("mode")
              .reportInvalid("must be a number between 0 and 01777 (octal), both inclusive");
        }
      }
      case "secret", "configMap" -> {
        source.field(kind.equals("secret") ? "secretName" : "name").requireNonEmpty();
        PathRules.checkMode(source.field("defaultMode"));
        PathRules.checkOwner(source.field("defaultUser"));
        source.field("items").items().forEach(PathRules::checkKeyToPath);
      }
      case "persistentVolumeClaim" -> source.field("claimName").requireNonEmpty();
      case "downwardAPI" -> DownwardApiRules.checkVolume(source);
      case "projected" -> ProjectedVolumeRules.check(source, options);
      case "csi" -> checkCsi(source);
      case "ephemeral" -> {
        ValidatedField template = source.field("volumeClaimTemplate");
        if (template.requirePresent()) {
          TemplateMetadataRules.check(template.field("metadata"));
          PersistentVolumeClaimRules.checkSpec(template.field("spec"));
        }
      }
      case "image" -> {
        boolean needsReference =
            source.has(VersionChange.TEMPLATE_IMAGE_REQUIRED)
                ? !options.allowEmptyImageReference()
                : options.isPod();
        if (needsReference) {
          source.field("reference").requireNonEmpty();
        }
        ContainerRules.checkPullPolicy(source.field("pullPolicy"));
      }
      default -> InTreeVolumeRules.check(kind, source);
    }
  }

  private static void checkCsi(ValidatedField source) {
    CsiDriverNameRules.check(source.field("driver"));
    ValidatedField secret = source.field("nodePublishSecretRef");
    if (secret.isPresent() && secret.field("name").requireNonEmpty()) {
      // Upstream's path lacks `nodePublishSecretRef`.
      secret
          .field("name")
          .withPath(source.path() + ".name")
          .reportErrors(NameRules.dnsSubdomain(secret.field("name").text()));
    }
  }

  private static void checkIscsiNameLength(ValidatedField volume) {
    ValidatedField iscsi = volume.field("iscsi");
    String both = volume.field("name").text() + ":" + iscsi.field("targetPortal").text();
    if (iscsi.field("initiatorName").isPresent() && both.length() > MAX_ISCSI_NAMES_LENGTH) {
      volume
          .field("name")
          .reportInvalid(
              "Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if"
                  + " iscsi.initiatorName is specified.");
    }
  }

  private static void checkClaimName(ValidatedField volume, String podName) {
    ValidatedField name = volume.field("name");
    if (!podName.isEmpty() && !name.isEmpty()) {
      String claim = podName + "-" + name.text();
      for (String error : NameRules.dnsSubdomain(claim)) {
        name.reportInvalid("PVC name " + FieldError.quote(claim) + ": " + error);
      }
    }
  }
}
