package io.binnacle.apimachinery.table;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/// Prints objects of one kind as rows of a Table.
///
/// @param columns the columns
/// @param cellPrinter prints the cells in the row of an object
public record TablePrinter(List<Column> columns, CellPrinter cellPrinter) {
  public TablePrinter {
    columns = List.copyOf(columns);
  }

  /// Returns the printer for the items of one list.
  public TablePrinter inList(Stream<ObjectValue> items) {
    return new TablePrinter(columns, cellPrinter.inList(items));
  }

  /// Makes a Table of rows.
  ///
  /// @param metadata the metadata of the list: resourceVersion and continue token
  /// @param withHeaders whether to include column definitions; a watch sends them only once
  public ObjectValue table(ObjectValue metadata, List<? extends Value> rows, boolean withHeaders) {
    return ObjectValue.builder()
        .put("kind", "Table")
        .put("apiVersion", "meta.k8s.io/v1")
        .put("metadata", metadata)
        .put("columnDefinitions", withHeaders ? definitions() : NullValue.NULL)
        .put("rows", new ListValue(List.copyOf(rows)))
        .build();
  }

  private ListValue definitions() {
    return new ListValue(columns.stream().<Value>map(Column::toValue).toList());
  }

  /// Makes the row of an object.
  public ObjectValue row(ObjectValue object, IncludeObject include, Instant now) {
    ObjectValue.Builder row =
        ObjectValue.builder(3)
            .put("cells", new ListValue(cellPrinter.cells(new PrintedObject(object, now))));
    RowConditions.of(object).ifPresent(conditions -> row.put("conditions", conditions));
    return row.put(
            "object",
            switch (include) {
              case NONE -> NullValue.NULL;
              case METADATA -> partialObjectMetadata(object);
              case OBJECT -> object;
            })
        .build();
  }

  /// Converts an object to `PartialObjectMetadata`.
  public static ObjectValue partialObjectMetadata(ObjectValue object) {
    return ObjectValue.builder(3)
        .put("kind", "PartialObjectMetadata")
        .put("apiVersion", "meta.k8s.io/v1")
        .put("metadata", object.object("metadata").orElse(ObjectValue.empty()))
        .build();
  }
}
