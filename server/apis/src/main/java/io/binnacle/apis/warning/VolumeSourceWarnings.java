package io.binnacle.apis.warning;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.validation.ValidatedField;

/// Warns of deprecated volume sources in pods and PersistentVolumes. Pure.
public final class VolumeSourceWarnings {
  private VolumeSourceWarnings() {}

  /// @param sources the deprecated sources to look for, in the order of the warnings
  public static void check(ValidatedField volume, WarningList warnings, String... sources) {
    for (String source : sources) {
      if (volume.field(source).isPresent()) {
        // Upstream's message spells this field differently.
        String shown = source.equals("storageos") ? "storageOS" : source;
        warnings.add(volume.path() + "." + shown + ": deprecated in " + versions(source));
      }
    }
  }

  private static String versions(String source) {
    return switch (source) {
      case "photonPersistentDisk" -> "v1.11, non-functional in v1.16+";
      case "gitRepo" -> "v1.11, and disabled by default in v1.33+";
      case "scaleIO" -> "v1.16, non-functional in v1.22+";
      case "flocker", "storageos", "quobyte" -> "v1.22, non-functional in v1.25+";
      case "glusterfs" -> "v1.25, non-functional in v1.26+";
      case "cephfs", "rbd" -> "v1.28, non-functional in v1.31+";
      default -> throw new IllegalArgumentException(source + " is not deprecated");
    };
  }
}
