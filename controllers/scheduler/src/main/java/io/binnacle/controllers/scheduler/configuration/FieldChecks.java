package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.apimachinery.time.GoDuration;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Checks of single fields, with kube-scheduler's messages.
final class FieldChecks {
  private FieldChecks() {}

  static void requireRange(ValidatedField field, long min, long max) {
    long number = field.integer().orElse(min);
    if (number < min || number > max) {
      field.reportInvalid(
          "not in valid range [" + min + ", " + (max == Long.MAX_VALUE ? "inf)" : max + "]"));
    }
  }

  static void requireAtLeast(ValidatedField field, long min) {
    requireRange(field, min, Long.MAX_VALUE);
  }

  /// Reports each item that has the same key as an earlier one.
  static void requireUnique(List<ValidatedField> items, Function<ValidatedField, String> key) {
    Set<String> seen = new HashSet<>();
    for (ValidatedField item : items) {
      String name = key.apply(item);
      if (!seen.add(name)) {
        item.withValue(Value.of(name)).reportDuplicate();
      }
    }
  }

  static Optional<Duration> duration(ValidatedField field) {
    return GoDuration.parse(field.text()) instanceof GoDuration.Valid(Duration duration)
        ? Optional.of(duration)
        : Optional.empty();
  }
}
