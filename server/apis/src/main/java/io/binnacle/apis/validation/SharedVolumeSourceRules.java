package io.binnacle.apis.validation;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.List;
import java.util.Locale;

/// Validates the volume sources that pods and persistent volumes have in common.
public final class SharedVolumeSourceRules {
  private static final List<String> HOST_PATH_TYPES =
      List.of(
          "",
          "BlockDevice",
          "CharDevice",
          "Directory",
          "DirectoryOrCreate",
          "File",
          "FileOrCreate",
          "Socket");

  private SharedVolumeSourceRules() {}

  /// Validates the `type` of a host path, if it is set.
  public static void checkHostPathType(ValidatedField type) {
    type.checkEnumIfPresent(HOST_PATH_TYPES);
  }

  /// Validates the path of an NFS export.
  public static void checkNfsPath(ValidatedField path) {
    if (!path.text().startsWith("/")) {
      path.reportInvalidString("must be an absolute path");
    }
  }

  /// Validates the partition of a disk.
  public static void checkPartition(ValidatedField partition) {
    long number = partition.integer().orElse(0);
    if (number < 0 || number > 255) { // 0 stands for no partition.
      partition.reportInvalid("must be between 1 and 255, inclusive");
    }
  }

  /// Validates a Fibre Channel volume, as `validateFCVolumeSource` does.
  public static void checkFibreChannel(ValidatedField source) {
    ValidatedField targets = source.field("targetWWNs");
    boolean ids = !source.field("wwids").isEmpty();
    if (targets.isEmpty() && !ids) {
      targets.reportRequired("must specify either targetWWNs or wwids, but not both");
    }
    if (!targets.isEmpty() && ids) {
      targets.reportInvalid("targetWWNs and wwids can not be specified simultaneously");
    }
    if (!targets.isEmpty()) {
      ValidatedField lun = source.field("lun");
      lun.requirePresent("lun is required if targetWWNs is specified");
      lun.requireBetween(0, 255);
    }
  }

  /// Checks that the options of a FlexVolume driver use no reserved name.
  public static void checkFlexOptions(ValidatedField options) {
    for (String key : options.keys()) {
      String domain = "." + key.split("/", 2)[0].toLowerCase(Locale.ROOT);
      if (domain.endsWith(".kubernetes.io") || domain.endsWith(".k8s.io")) {
        options
            .entry(key)
            .reportInvalid(
                "kubernetes.io and k8s.io namespaces are reserved", FieldError.quote(key));
      }
    }
  }

  /// Validates an Azure disk, as `validateAzureDisk` does.
  public static void checkAzureDisk(ValidatedField source) {
    ValidatedField uri = source.field("diskURI");
    ValidatedField kind = source.field("kind");
    source.field("diskName").requireNonEmpty();
    uri.requireNonEmpty();
    source.field("cachingMode").checkEnumIfPresent(List.of("None", "ReadOnly", "ReadWrite"));
    if (!kind.isPresent()) {
      return;
    }
    kind.requireOneOf(List.of("Dedicated", "Managed", "Shared"));
    boolean managed = kind.is("Managed");
    if (managed && !uri.text().startsWith("/subscriptions/")) {
      uri.requireOneOfStrings(
          List.of(
              "/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks"
                  + "/{disk-id}"));
    } else if (!managed && !uri.text().startsWith("https://")) {
      uri.requireOneOfStrings(
          List.of("https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd"));
    }
  }

  /// Validates the names of a StorageOS volume.
  public static void checkStorageOsNames(ValidatedField source) {
    source.field("volumeName").checkRequired(NameRules::dnsLabel);
    source.field("volumeNamespace").checkIfNotEmpty(NameRules::dnsLabel);
  }
}
