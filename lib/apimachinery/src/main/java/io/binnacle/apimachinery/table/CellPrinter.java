package io.binnacle.apimachinery.table;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.stream.Stream;

/// Prints an object as a row of a Table: returns the cells, one for each column.
@FunctionalInterface
public interface CellPrinter {
  List<Value> cells(PrintedObject object);

  /// Returns the printer for the items of one list, for a kind whose rows depend on each other.
  default CellPrinter inList(Stream<ObjectValue> items) {
    return this;
  }
}
