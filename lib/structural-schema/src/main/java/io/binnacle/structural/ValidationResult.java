package io.binnacle.structural;

import io.binnacle.apimachinery.error.FieldError;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/// The errors that were found in a value, and the number of checks that the value passed. If no
/// schema of `anyOf` or `oneOf` matches, the validator reports the errors of the schema with the
/// most passed checks. Of several errors with the same message, the first is kept. Confined to one
/// thread.
final class ValidationResult {
  /// An error with the validator's message, which differs from the one in the API's error.
  record Violation(String message, FieldError error) {}

  /// The limit of the total length of the messages of one object.
  static final class Budget {
    private static final int MAX_LENGTH = 3 << 20;

    private int used;
  }

  private final Budget budget;
  private final List<Violation> violations = new ArrayList<>();
  private final Set<String> messages = new HashSet<>();

  /// The number of errors, including those beyond the budget.
  private int errorCount;

  private int passedChecks;

  ValidationResult(Budget budget) {
    this.budget = budget;
  }

  /// Creates an empty result with the same budget, for a schema that the value need not match.
  ValidationResult newResult() {
    return new ValidationResult(budget);
  }

  boolean isValid() {
    return errorCount == 0;
  }

  int errorCount() {
    return errorCount;
  }

  int passedChecks() {
    return passedChecks;
  }

  void addPassedChecks(int count) {
    passedChecks += count;
  }

  /// @param violation creates the error; not called if the budget is used up
  void add(Supplier<Violation> violation) {
    errorCount++;
    if (budget.used <= Budget.MAX_LENGTH) {
      Violation created = violation.get();
      budget.used += created.message().length() + created.error().body().length();
      if (messages.add(created.message())) {
        violations.add(created);
      }
    }
  }

  void merge(ValidationResult other) {
    errorCount += other.errorCount;
    passedChecks += other.passedChecks;
    for (Violation violation : other.violations) {
      if (messages.add(violation.message())) {
        violations.add(violation);
      }
    }
  }

  /// Returns a mark of the current end of the errors, for [#dropSince].
  int mark() {
    return violations.size();
  }

  /// Drops the errors since a mark.
  ///
  /// @param before the number of all errors at that time
  void dropSince(int mark, int before) {
    while (violations.size() > mark) {
      messages.remove(violations.removeLast().message());
    }
    errorCount = before;
  }

  List<FieldError> toFieldErrors() {
    List<FieldError> all = new ArrayList<>(violations.size() + 1);
    violations.forEach(violation -> all.add(violation.error()));
    if (budget.used > Budget.MAX_LENGTH && errorCount > 0) {
      all.add(
          new FieldError(FieldError.Type.TOO_MANY, "", "too many errors; further errors omitted"));
    }
    return all;
  }
}
