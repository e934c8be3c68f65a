package io.binnacle.apis.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.metadata.FinalizerRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.kernel.operation.QueryParameters;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FieldErrorListTest {
  /// Such a list of keys of 320 kB took all of the memory before its errors were told.
  @Test
  void limitsErrorsWithWholeObjectsToTheResponseSize() {
    int keys = 20_000;
    ListValue list =
        new ListValue(
            IntStream.range(0, keys).<Value>mapToObj(i -> new TextValue("key" + i)).toList());
    List<FieldError> errors = new ArrayList<>();
    ValidatedField checked =
        ValidatedField.root(ObjectValue.of("keys", list), errors).field("keys");
    for (int i = 0; i < keys; i++) {
      checked.reportInvalid("no such property");
      checked.reportDuplicate();
    }
    assertThat(errors.stream().mapToLong(error -> error.body().length()).sum())
        .isBetween(3L << 20, 4L << 20);
    assertThat(errors.getLast().toString()).contains("too many errors; further errors omitted");
  }

  @Test
  void errorsOfTheWholeObjectHaveGosEmptyPath() {
    List<FieldError> errors = new ArrayList<>();
    ValidatedField.root(ObjectValue.empty(), errors).reportTooLong(1 << 20);
    assertThat(errors.getFirst().toString())
        .isEqualTo("[]: Too long: may not be more than 1048576 bytes");
  }

  @Test
  void reportsAllOrdinaryErrors() {
    List<FieldError> errors = new ArrayList<>();
    ValidatedField checked =
        ValidatedField.root(ObjectValue.of("a", new TextValue("b")), errors).field("a");
    IntStream.range(0, 10_000).forEach(i -> checked.reportInvalid("wrong " + i));
    assertThat(errors).hasSize(10_000);
    assertThat(errors.getLast().toString()).isEqualTo("a: Invalid value: \"b\": wrong 9999");
  }

  @Test
  void errorsThatRepeatALongFieldManagerAreLimited() {
    assertThat(QueryParameters.fieldManagerErrors("\t".repeat(10_000))).hasSizeBetween(100, 200);
  }

  @Test
  void errorsInMetadataAreLimited() {
    ObjectValue object =
        ObjectValue.empty()
            .withAt(
                new ListValue(Collections.nCopies(100_000, Value.of("a"))),
                "metadata",
                "finalizers");
    assertThat(FinalizerRules.check(object).getLast().body()).startsWith("too many errors");
  }
}
