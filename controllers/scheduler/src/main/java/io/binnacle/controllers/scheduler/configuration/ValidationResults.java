package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/// Collects the errors and notes about a configuration file. Confined to one thread.
final class ValidationResults {
  private final List<Finding> errors = new ArrayList<>();
  private final List<Finding> notes = new ArrayList<>();

  /// @param path the field as in `profiles[0].plugins`
  record Finding(String path, String message) {}

  List<Finding> errors() {
    return List.copyOf(errors);
  }

  List<Finding> notes() {
    return List.copyOf(notes);
  }

  void error(ConfigField field, String message) {
    errors.add(new Finding(field.path(), message));
  }

  /// Adds an error that shows the value, in kube-scheduler's format.
  void invalid(ConfigField field, String why) {
    error(field, FieldError.invalid(field.path(), JsonWriter.text(field.value()), why).body());
  }

  void requireRange(ConfigField field, long min, long max) {
    long number = field.integerOr(min);
    if (number < min || number > max) {
      invalid(
          field,
          "not in valid range [" + min + ", " + (max == Long.MAX_VALUE ? "inf)" : max + "]"));
    }
  }

  void requireAtLeast(ConfigField field, long min) {
    requireRange(field, min, Long.MAX_VALUE);
  }

  void requireOneOf(ConfigField field, List<String> supported) {
    if (!supported.contains(field.text())) {
      error(
          field,
          FieldError.notSupported(field.path(), FieldError.quote(field.text()), supported).body());
    }
  }

  void requireLabelKey(ConfigField field) {
    NameRules.labelKey(field.text()).forEach(why -> invalid(field, why));
  }

  /// Adds an error for each item that has the same key as an earlier one.
  void requireUnique(List<ConfigField> items, Function<ConfigField, String> key) {
    Set<String> seen = new HashSet<>();
    for (ConfigField item : items) {
      String name = key.apply(item);
      if (!seen.add(name)) {
        error(item, FieldError.duplicate(item.path(), FieldError.quote(name)).body());
      }
    }
  }

  /// Adds a note if the field is set.
  void ignored(ConfigField field, String why) {
    if (field.isSet()) {
      notes.add(new Finding(field.path(), "ignored: " + why));
    }
  }
}
