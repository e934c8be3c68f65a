package io.binnacle.cel.value;

import java.util.function.IntFunction;

/// Combines the outcomes of comparisons, each of which is true, false or an error.
final class Outcomes {
  private Outcomes() {}

  /// Returns the first outcome that is not true; true if there is none.
  static CelValue whileTrue(int count, IntFunction<CelValue> outcome) {
    CelValue last = CelBool.TRUE;
    for (int i = 0; i < count && last == CelBool.TRUE; i++) {
      last = outcome.apply(i);
    }
    return last;
  }

  /// Combines outcomes like CEL's `&&`: false if one is, or else the first error, or else true.
  static CelValue and(int count, IntFunction<CelValue> outcome) {
    return fold(CelBool.TRUE, CelBool.FALSE, count, outcome);
  }

  /// Combines outcomes like CEL's `||`: true if one is, or else the first error, or else false.
  static CelValue or(int count, IntFunction<CelValue> outcome) {
    return fold(CelBool.FALSE, CelBool.TRUE, count, outcome);
  }

  private static CelValue fold(
      CelBool neutral, CelBool decisive, int count, IntFunction<CelValue> outcome) {
    CelValue result = neutral;
    for (int i = 0; i < count && result != decisive; i++) {
      CelValue next = outcome.apply(i);
      result = next == decisive || (result == neutral && next instanceof CelError) ? next : result;
    }
    return result;
  }
}
