package io.binnacle.apis.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apis.golden.FactTables;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// Checks objects of every kind against tables of what kube-apiserver says of them: one file a
/// kind, each row a change of the kind's base object and the errors that it has then.
class RulesTableTest {
  @TestFactory
  Stream<DynamicContainer> everyRowIsAFact() throws Exception {
    return FactTables.of(RulesTableTest.class, "leases.yaml", this::rows);
  }

  private List<DynamicTest> rows(ObjectValue table) {
    ObjectValue base = table.object("base").orElseThrow();
    List<DynamicTest> rows = new ArrayList<>();
    for (String step :
        List.of("create", "update", "status", "approval", "ephemeralcontainers", "resize")) {
      for (Value row : table.items(step)) {
        rows.add(row(step, table, base, (ObjectValue) row));
      }
    }
    return rows;
  }

  /// A row may have a base of its own: what `from` makes of the table's.
  private DynamicTest row(String step, ObjectValue table, ObjectValue base, ObjectValue row) {
    CheckedKinds kinds = new CheckedKinds(FactTables.features(table, row));
    ObjectValue change = row.object("change").orElse(ObjectValue.empty());
    ObjectValue from = FactTables.changed(base, row.object("from").orElse(ObjectValue.empty()));
    List<String> errors =
        row.items("errors").stream().map(error -> ((TextValue) error).text()).toList();
    return DynamicTest.dynamicTest(
        step + " " + JsonWriter.text(change),
        () -> {
          ObjectValue old = kinds.complete(from);
          ObjectValue sent = FactTables.changed(from, change);
          assertThat(kinds.errors(step, kinds.complete(sent), old, sent)).isEqualTo(errors);
        });
  }
}
