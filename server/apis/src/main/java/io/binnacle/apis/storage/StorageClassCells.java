package io.binnacle.apis.storage;

import static io.binnacle.apimachinery.table.PrintedObject.row;

import io.binnacle.apimachinery.table.CellPrinter;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Prints StorageClasses, and marks the default.
///
/// @param marksOnlyEffectiveDefault whether only lists have the mark, on the class that new claims
///   get. Otherwise every class with the annotation has it.
record StorageClassCells(boolean marksOnlyEffectiveDefault) implements CellPrinter {

  private static final List<String> DEFAULT_CLASS_ANNOTATIONS =
      List.of(
          "storageclass.kubernetes.io/is-default-class",
          "storageclass.beta.kubernetes.io/is-default-class");

  /// Stored timestamps are in UTC, so they sort as text.
  private static final Comparator<ObjectValue> NEWEST_FIRST =
      Comparator.comparing((ObjectValue object) -> metadata(object, "creationTimestamp"))
          .reversed()
          .thenComparing(object -> metadata(object, "name"));

  @Override
  public List<Value> cells(PrintedObject o) {
    return cells(o, !marksOnlyEffectiveDefault && isAnnotated(o.object()));
  }

  @Override
  public CellPrinter inList(Stream<ObjectValue> items) {
    if (!marksOnlyEffectiveDefault) {
      return this;
    }
    Optional<String> effective =
        items
            .filter(StorageClassCells::isAnnotated)
            .min(NEWEST_FIRST)
            .map(object -> metadata(object, "name"));
    return o -> cells(o, effective.equals(Optional.of(o.name())));
  }

  private static List<Value> cells(PrintedObject o, boolean isDefault) {
    return row(
        o.name() + (isDefault ? " (default)" : ""),
        o.text("provisioner"),
        o.textOr("Delete", "reclaimPolicy"),
        o.textOr("Immediate", "volumeBindingMode"),
        o.flag("allowVolumeExpansion"),
        o.age());
  }

  private static boolean isAnnotated(ObjectValue object) {
    return DEFAULT_CLASS_ANNOTATIONS.stream()
        .anyMatch(key -> object.text("metadata", "annotations", key).orElse("").equals("true"));
  }

  private static String metadata(ObjectValue object, String field) {
    return object.text("metadata", field).orElse("");
  }
}
