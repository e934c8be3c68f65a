package io.binnacle.cel.step;

import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelValue;

/// `&&` or `||`. An operand that decides the result alone is enough, even if the other one is an
/// error.
///
/// @param decisive the value that decides the result: false for `&&`, true for `||`
public record LogicalOperator(CelBool decisive, Step left, Step right) implements Step {
  @Override
  public CelValue evaluate(Frame frame) {
    CelValue first = left.evaluate(frame);
    if (first == decisive) {
      return first;
    }
    CelValue second = right.evaluate(frame);
    if (second == decisive || first instanceof CelBool) {
      return requireBoolean(second);
    }
    return requireBoolean(first);
  }

  /// Returns a boolean or an error unchanged, and an error for any other value.
  private static CelValue requireBoolean(CelValue value) {
    return value instanceof CelBool || value instanceof CelError ? value : CelError.NO_OVERLOAD;
  }
}
