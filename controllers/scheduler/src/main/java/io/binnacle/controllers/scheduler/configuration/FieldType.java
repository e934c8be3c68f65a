package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;

/// The type of a field in a configuration file. As in Go's strict decoding, names are
/// case-sensitive, unknown fields are errors, and null fits every type.
sealed interface FieldType {

  /// Adds the errors of a field and of everything below it.
  default void check(ConfigField field, ValidationResults findings) {
    if (!field.isSet()) {
      return;
    }
    switch (this) {
      case Scalar(String description, Predicate<Value> accepts) -> {
        if (!accepts.test(field.value())) {
          findings.invalid(field, "must be " + description);
        }
      }
      case ListOf(FieldType item) when field.value() instanceof ListValue ->
          field.items().forEach(each -> item.check(each, findings));
      case ListOf _ -> findings.error(field, "must be a list");
      case Struct struct when field.value() instanceof ObjectValue ->
          field.names().forEach(name -> struct.checkMember(field, name, findings));
      case Struct struct ->
          findings.error(field, "must be a map with the fields " + struct.names());
    }
  }

  /// @param description completes "must be"
  record Scalar(String description, Predicate<Value> accepts) implements FieldType {}

  record ListOf(FieldType item) implements FieldType {}

  record Struct(Map<String, FieldType> fields) implements FieldType {
    static Struct of(FieldType type, String... names) {
      return new Struct(Map.of()).and(type, names);
    }

    /// Returns this struct with more fields of one type.
    Struct and(FieldType type, String... names) {
      Map<String, FieldType> all = new HashMap<>(fields);
      for (String name : names) {
        all.put(name, type);
      }
      return new Struct(Map.copyOf(all));
    }

    private String names() {
      return String.join(", ", new TreeSet<>(fields.keySet()));
    }

    private void checkMember(ConfigField parent, String name, ValidationResults findings) {
      FieldType type = fields.get(name);
      if (type == null) {
        findings.error(
            parent.child(name),
            "unknown field " + FieldError.quote(name) + "; the known fields are " + names());
      } else {
        type.check(parent.child(name), findings);
      }
    }
  }
}
