package io.binnacle.cel;

import io.binnacle.cel.value.CelUint;
import java.math.BigDecimal;

/// An estimated cost or length. Arithmetic rounds up, and stops at [#UNLIMITED].
///
/// @param bits an unsigned number
record CostOrLength(long bits) implements Comparable<CostOrLength> {
  static final CostOrLength ZERO = new CostOrLength(0);
  static final CostOrLength ONE = new CostOrLength(1);
  static final CostOrLength UNLIMITED = new CostOrLength(-1);

  CostOrLength plus(CostOrLength other) {
    CostOrLength sum = new CostOrLength(bits + other.bits);
    return sum.compareTo(this) < 0 ? UNLIMITED : sum;
  }

  CostOrLength plus(long other) {
    return plus(new CostOrLength(other));
  }

  CostOrLength times(CostOrLength other) {
    return Math.unsignedMultiplyHigh(bits, other.bits) == 0
        ? new CostOrLength(bits * other.bits)
        : UNLIMITED;
  }

  /// Multiplies with the precision of a `double`, which shows in large estimates.
  CostOrLength scaledBy(double factor) {
    return roundUp(toDouble() * factor);
  }

  CostOrLength dividedBy(CostOrLength divisor) {
    return roundUp(toDouble() / divisor.toDouble());
  }

  double toDouble() {
    return CelUint.toDouble(bits);
  }

  private static CostOrLength roundUp(double number) {
    return number < 0x1p64
        ? new CostOrLength(new BigDecimal(Math.ceil(number)).longValue())
        : UNLIMITED;
  }

  CostOrLength min(CostOrLength other) {
    return compareTo(other) <= 0 ? this : other;
  }

  CostOrLength max(CostOrLength other) {
    return compareTo(other) >= 0 ? this : other;
  }

  @Override
  public int compareTo(CostOrLength other) {
    return Long.compareUnsigned(bits, other.bits);
  }
}
