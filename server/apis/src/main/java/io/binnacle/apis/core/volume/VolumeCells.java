package io.binnacle.apis.core.volume;

import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apis.warning.AnnotationWarnings;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Prints the table cells that PersistentVolumes and their claims share.
final class VolumeCells {
  private VolumeCells() {}

  static String storageClassName(PrintedObject o) {
    return o.child("metadata", "annotations")
        .text(AnnotationWarnings.BETA_CLASS_ANNOTATION)
        .orElse(o.text("spec", "storageClassName"));
  }

  static String accessModes(List<String> modes) {
    Map<String, String> names =
        Map.of(
            "ReadWriteOnce", "RWO",
            "ReadOnlyMany", "ROX",
            "ReadWriteMany", "RWX",
            "ReadWriteOncePod", "RWOP");
    return List.of("ReadWriteOnce", "ReadOnlyMany", "ReadWriteMany", "ReadWriteOncePod").stream()
        .filter(modes::contains)
        .map(names::get)
        .collect(Collectors.joining(","));
  }
}
