package io.binnacle.apis.core.volume;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.PathRules;
import io.binnacle.apis.validation.SharedVolumeSourceRules;
import java.util.regex.Pattern;

/// Validates the in-tree volume types for external storage, such as `nfs` and `iscsi`. CSI drivers
/// have replaced most of them.
public final class InTreeVolumeRules {
  private static final Pattern IQN =
      Pattern.compile("iqn\\.\\d{4}-\\d{2}\\.([\\p{Alnum}-.]+)(:[^,;*&$|\\s]+)$");
  private static final Pattern EUI = Pattern.compile("^eui.\\p{Alnum}{16}$");
  private static final Pattern NAA = Pattern.compile("^naa.\\p{Alnum}{32}$");
  private static final String HOST_PORT_PAIRS =
      "must be a host:port pair or multiple pairs separated by commas";

  private InTreeVolumeRules() {}

  public static void check(String kind, ValidatedField source) {
    switch (kind) {
      case "gitRepo" -> {
        source.field("repository").requireNonEmpty();
        PathRules.checkDescending(source.field("directory"));
      }
      case "gcePersistentDisk" ->
          // Upstream reports errors of this field at `persistentDisk`.
          checkDisk(
              source.withPath(source.path().replaceFirst("gcePersistentDisk$", "persistentDisk")),
              "pdName");
      case "awsElasticBlockStore" -> checkDisk(source, "volumeID");
      case "nfs" -> {
        requireFields(source, "server", "path");
        SharedVolumeSourceRules.checkNfsPath(source.field("path"));
      }
      case "iscsi" -> checkIscsi(source);
      case "glusterfs" -> requireFields(source, "endpoints", "path");
      case "flocker" -> checkFlocker(source);
      case "rbd" -> requireFields(source, "monitors", "image");
      case "cinder" -> {
        requireFields(source, "volumeID");
        requireSecretName(source);
      }
      case "cephfs" -> requireFields(source, "monitors");
      case "quobyte" -> checkQuobyte(source);
      case "fc" -> SharedVolumeSourceRules.checkFibreChannel(source);
      case "flexVolume" -> {
        requireFields(source, "driver");
        SharedVolumeSourceRules.checkFlexOptions(source.field("options"));
      }
      case "azureFile" -> requireFields(source, "secretName", "shareName");
      case "vsphereVolume" -> requireFields(source, "volumePath");
      case "photonPersistentDisk" -> requireFields(source, "pdID");
      case "portworxVolume" -> requireFields(source, "volumeID");
      case "azureDisk" -> SharedVolumeSourceRules.checkAzureDisk(source);
      case "storageos" -> {
        SharedVolumeSourceRules.checkStorageOsNames(source);
        requireSecretName(source);
      }
      case "scaleIO" -> requireFields(source, "gateway", "system", "volumeName");
      default -> throw new IllegalArgumentException("unknown in-tree volume type: " + kind);
    }
  }

  private static void requireFields(ValidatedField source, String... names) {
    for (String name : names) {
      source.field(name).requireNonEmpty();
    }
  }

  private static void requireSecretName(ValidatedField source) {
    if (source.field("secretRef").isPresent()) {
      source.field("secretRef", "name").requireNonEmpty();
    }
  }

  private static void checkDisk(ValidatedField source, String name) {
    requireFields(source, name);
    SharedVolumeSourceRules.checkPartition(source.field("partition"));
  }

  private static void checkIscsi(ValidatedField source) {
    requireFields(source, "targetPortal");
    ValidatedField iqn = source.field("iqn");
    if (iqn.requireNonEmpty()) {
      if (!hasKnownPrefix(iqn.text())) {
        iqn.reportInvalid("must be valid format starting with iqn, eui, or naa");
      } else if (!isWellFormed(iqn.text())) {
        iqn.reportInvalid("must be valid format");
      }
    }
    source.field("lun").requireBetween(0, 255);
    boolean usesChap =
        source.field("chapAuthDiscovery").isTrue() || source.field("chapAuthSession").isTrue();
    if (usesChap && !source.field("secretRef").isPresent()) {
      source.field("secretRef").reportRequired();
    }
    // Upstream's path has the field's name in lower case.
    ValidatedField initiator =
        source.field("initiatorName").withPath(source.path() + ".initiatorname");
    if (initiator.isPresent()) {
      if (!hasKnownPrefix(initiator.text())) {
        initiator.reportInvalid("must be valid format starting with iqn, eui, or naa");
      } else if (!isWellFormed(initiator.text())) {
        initiator.reportInvalid("must be valid format");
      }
    }
  }

  private static boolean hasKnownPrefix(String name) {
    return name.startsWith("iqn") || name.startsWith("eui") || name.startsWith("naa");
  }

  private static boolean isWellFormed(String name) {
    Pattern pattern = name.startsWith("iqn") ? IQN : name.startsWith("eui") ? EUI : NAA;
    return pattern.matcher(name).find();
  }

  /// Validates a Flocker volume.
  public static void checkFlocker(ValidatedField source) {
    ValidatedField name = source.field("datasetName");
    boolean hasUuid = !source.field("datasetUUID").isEmpty();
    if (name.isEmpty() && !hasUuid) {
      source.reportRequired("one of datasetName and datasetUUID is required");
    }
    if (!name.isEmpty() && hasUuid) {
      // Upstream passes the word `resource` as the invalid value.
      source.reportInvalid(
          "datasetName and datasetUUID can not be specified simultaneously", "\"resource\"");
    }
    if (name.text().contains("/")) {
      name.reportInvalid("must not contain '/'");
    }
  }

  /// Validates a Quobyte volume.
  public static void checkQuobyte(ValidatedField source) {
    ValidatedField registry = source.field("registry");
    if (registry.isEmpty()) {
      registry.reportRequired(HOST_PORT_PAIRS);
    } else if (source.field("tenant").text().length() >= 65) {
      source
          .field("tenant")
          .reportRequired("must be a UUID and may not exceed a length of 64 characters");
    } else {
      for (String pair : registry.text().split(",", -1)) {
        if (!pair.matches("([^:\\[\\]]*|\\[[^\\[\\]]*\\]):[^:\\[\\]]*")) {
          registry.reportInvalid(HOST_PORT_PAIRS);
        }
      }
    }
    requireFields(source, "volume");
  }
}
