package io.binnacle.apimachinery.schema;

import java.util.function.Supplier;

/// Checks in Binnacle's own tests that skipping known subtrees changes no result of validation. A
/// rule that reads another field than it declares would otherwise admit bad objects unnoticed.
public final class SkippedValidation {
  /// The build sets this variable, and the servers that tests start inherit it. An `assert` would
  /// instead slow down the tests of users, which run with assertions enabled.
  private static final boolean IS_VERIFIED =
      Boolean.parseBoolean(System.getenv("VERIFY_SKIPPED_VALIDATION"));

  private SkippedValidation() {}

  /// Returns `result`.
  ///
  /// @param withoutSkipping computes the result again; called only in tests
  /// @throws IllegalStateException if the two differ
  public static <T> T verified(T result, Supplier<T> withoutSkipping) {
    if (IS_VERIFIED) {
      T expected = withoutSkipping.get();
      if (!expected.equals(result)) {
        throw new IllegalStateException(
            "validation that skips known subtrees returns " + result + " instead of " + expected);
      }
    }
    return result;
  }
}
