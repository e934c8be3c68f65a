package io.binnacle.apis.printing;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.jar.JarResource;
import io.binnacle.apimachinery.lazy.Lazy;
import io.binnacle.apimachinery.schema.VersionRange;
import io.binnacle.apimachinery.table.CellPrinter;
import io.binnacle.apimachinery.table.Column;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apimachinery.table.TablePrinter;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.List;
import java.util.function.Supplier;

/// Creates the table printers of built-in kinds, each on first use.
///
/// The columns of the class `PodKind` are in the file `PodKind.columns` of its package, as
/// upstream's printers have them. A line is `name|type|format|priority|description`; the
/// descriptions `$name` and `$age` stand for those of [Column]. A line can begin with the words of
/// a [VersionRange].
public final class TablePrinters {
  /// The printer of kinds that have none of their own: name and creation time.
  public static final Supplier<TablePrinter> DEFAULT =
      of(
          TablePrinters.class,
          object -> PrintedObject.row(object.name(), object.text("metadata", "creationTimestamp")));

  private TablePrinters() {}

  /// Returns a printer whose columns are the same in all versions.
  public static Supplier<TablePrinter> of(Class<?> owner, CellPrinter cells) {
    return of(owner, cells, KubernetesRelease.LATEST.version());
  }

  /// Returns the printer with the columns of a version.
  public static Supplier<TablePrinter> of(
      Class<?> owner, CellPrinter cells, KubernetesVersion version) {
    return new Lazy<>(() -> new TablePrinter(columns(owner, version), cells));
  }

  private static List<Column> columns(Class<?> owner, KubernetesVersion version) {
    return JarResource.text(owner, owner.getSimpleName() + ".columns")
        .lines()
        .filter(line -> !line.startsWith("#") && VersionRange.includes(line, version))
        .map(
            line ->
                line.startsWith("since=") || line.startsWith("until=")
                    ? VersionRange.without(line)
                    : line)
        .map(TablePrinters::column)
        .toList();
  }

  private static Column column(String line) {
    String[] parts = line.split("\\|", 5);
    String description =
        switch (parts[4]) {
          case "$name" -> Column.NAME.description();
          case "$age" -> Column.CREATION_TIMESTAMP_DESCRIPTION;
          default -> parts[4].replace("\\n", "\n");
        };
    return new Column(parts[0], parts[1], parts[2], Integer.parseInt(parts[3]), description);
  }
}
