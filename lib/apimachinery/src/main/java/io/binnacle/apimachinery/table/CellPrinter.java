package io.binnacle.apimachinery.table;

import io.binnacle.spi.value.Value;
import java.util.List;

/// Prints an object as a row of a Table: returns the cells, one for each column.
@FunctionalInterface
public interface CellPrinter {
  List<Value> cells(PrintedObject object);
}
