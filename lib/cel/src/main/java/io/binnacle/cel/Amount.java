package io.binnacle.cel;

import io.binnacle.cel.value.CelUint;
import java.math.BigDecimal;

/// An estimated cost or length. Arithmetic rounds up, and stops at [#UNLIMITED].
///
/// @param bits an unsigned number
record Amount(long bits) implements Comparable<Amount> {
  static final Amount ZERO = new Amount(0);
  static final Amount ONE = new Amount(1);
  static final Amount UNLIMITED = new Amount(-1);

  Amount plus(Amount other) {
    Amount sum = new Amount(bits + other.bits);
    return sum.compareTo(this) < 0 ? UNLIMITED : sum;
  }

  Amount plus(long other) {
    return plus(new Amount(other));
  }

  Amount times(Amount other) {
    return Math.unsignedMultiplyHigh(bits, other.bits) == 0
        ? new Amount(bits * other.bits)
        : UNLIMITED;
  }

  /// Multiplies with the precision of a `double`, which shows in large estimates.
  Amount scaledBy(double factor) {
    return roundUp(toDouble() * factor);
  }

  Amount dividedBy(Amount divisor) {
    return roundUp(toDouble() / divisor.toDouble());
  }

  double toDouble() {
    return CelUint.toDouble(bits);
  }

  private static Amount roundUp(double number) {
    return number < 0x1p64 ? new Amount(new BigDecimal(Math.ceil(number)).longValue()) : UNLIMITED;
  }

  Amount min(Amount other) {
    return compareTo(other) <= 0 ? this : other;
  }

  Amount max(Amount other) {
    return compareTo(other) >= 0 ? this : other;
  }

  @Override
  public int compareTo(Amount other) {
    return Long.compareUnsigned(bits, other.bits);
  }
}
