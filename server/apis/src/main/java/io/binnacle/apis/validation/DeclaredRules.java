package io.binnacle.apis.validation;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The rules that upstream declares by tags on its API types, for [KindRules#validateDeclared].
/// They repeat rules of the kind with more general messages. Pure.
public final class DeclaredRules {
  private DeclaredRules() {}

  /// Checks that a number is not below a limit; an absent one is fine.
  public static void requireAtLeast(ValidatedField number, long least) {
    if (number.integer().orElse(least) < least) {
      number.reportInvalid("must be greater than or equal to " + least);
    }
  }

  /// Checks that a field is not empty, and that an update does not change it.
  ///
  /// @param old the stored object; empty on creation
  /// @return whether both hold, so that the field's other rules apply
  public static boolean requireImmutable(
      ValidatedField object, Optional<ObjectValue> old, String... path) {
    ValidatedField field = object.field(path);
    boolean isPresent =
        field.isPresent() && (field.value().get() instanceof ObjectValue || !field.isEmpty());
    if (!isPresent) {
      field.reportRequired();
    }
    boolean isChanged = old.isPresent() && !old.get().at(path).equals(field.value());
    if (isChanged) {
      field.reportInvalid("field is immutable", "null");
    }
    return isPresent && !isChanged;
  }

  /// Returns all errors of an object. Those of declared rules come last, and replace the other
  /// errors that report the same problem.
  public static List<FieldError> merge(List<FieldError> others, List<FieldError> declared) {
    if (declared.isEmpty()) {
      return others;
    }
    Set<Problem> problems = new HashSet<>();
    declared.forEach(error -> problems.add(Problem.of(error)));
    List<FieldError> errors = new ArrayList<>(others);
    errors.removeIf(error -> problems.contains(Problem.of(error)));
    errors.addAll(declared);
    return errors;
  }

  /// @param rule tells apart the ways in which one value is invalid; empty for other types
  private record Problem(FieldError.Type type, String path, String rule) {
    static Problem of(FieldError error) {
      String body = error.body();
      // Declared rules give lengths in bytes.
      String rule =
          error.type() == FieldError.Type.INVALID
              ? body.substring(body.lastIndexOf(": ") + 1).replace(" characters", " bytes")
              : "";
      return new Problem(error.type(), error.path(), rule);
    }
  }
}
