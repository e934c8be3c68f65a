package io.binnacle.apis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.table.CellPrinter;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class StorageClassCellsTest {
  private static final List<ObjectValue> CLASSES =
      List.of(
          storageClass("a", 2020, true),
          storageClass("c", 2021, true),
          storageClass("b", 2021, true),
          storageClass("d", 2022, false));

  private static ObjectValue storageClass(String name, int year, boolean isDefault) {
    return ObjectValue.empty()
        .withAt(Value.of(name), "metadata", "name")
        .withAt(Value.of(year + "-01-01T00:00:00Z"), "metadata", "creationTimestamp")
        .withAt(
            Value.of(Boolean.toString(isDefault)),
            "metadata",
            "annotations",
            "storageclass.kubernetes.io/is-default-class");
  }

  private static List<String> names(CellPrinter printer) {
    return CLASSES.stream()
        .map(object -> printer.cells(new PrintedObject(object, Instant.EPOCH)).getFirst())
        .map(cell -> ((TextValue) cell).text())
        .toList();
  }

  @Test
  void marksEveryAnnotatedClass() {
    assertThat(names(new StorageClassCells(false).inList(CLASSES.stream())))
        .containsExactly("a (default)", "c (default)", "b (default)", "d");
  }

  @Test
  void marksOnlyTheEffectiveDefaultOfAList() {
    CellPrinter printer = new StorageClassCells(true);
    assertThat(names(printer.inList(CLASSES.stream())))
        .containsExactly("a", "c", "b (default)", "d");
    assertThat(names(printer)).containsExactly("a", "c", "b", "d");
  }
}
