package io.binnacle.cel;

import io.binnacle.cel.value.CelUint;
import java.math.BigDecimal;

/// The bounds of an estimated size or cost (`SizeEstimate` and `CostEstimate` in cel-go). They are
/// unsigned 64-bit numbers. A result that would overflow becomes [#LARGEST].
record Range(long min, long max) {
  /// The largest unsigned 64-bit number.
  static final long LARGEST = -1;

  static final Range ZERO = new Range(0, 0);
  static final Range ONE = new Range(1, 1);

  /// The bounds of an unknown size.
  static final Range UNKNOWN = new Range(0, LARGEST);

  /// The range that contains nothing. Its [#union] with another range is the other range.
  static final Range EMPTY = new Range(LARGEST, 0);

  private static final double TWO_TO_THE_64 = 0x1p64;

  static Range exactly(long number) {
    return new Range(number, number);
  }

  Range plus(Range other) {
    return new Range(plus(min, other.min), plus(max, other.max));
  }

  Range times(Range other) {
    return new Range(times(min, other.min), times(max, other.max));
  }

  /// Multiplies by a factor and rounds up.
  Range scaledBy(double factor) {
    return new Range(scaledBy(min, factor), scaledBy(max, factor));
  }

  /// Returns the smallest range that contains both.
  Range union(Range other) {
    return new Range(
        Long.compareUnsigned(other.min, min) < 0 ? other.min : min,
        Long.compareUnsigned(other.max, max) > 0 ? other.max : max);
  }

  static long plus(long one, long other) {
    return Long.compareUnsigned(one, LARGEST - other) > 0 ? LARGEST : one + other;
  }

  static long times(long one, long other) {
    return other != 0 && Long.compareUnsigned(one, Long.divideUnsigned(LARGEST, other)) > 0
        ? LARGEST
        : one * other;
  }

  private static long scaledBy(long number, double factor) {
    double product = Math.ceil(CelUint.toDouble(number) * factor);
    return product >= TWO_TO_THE_64 ? LARGEST : new BigDecimal(product).toBigInteger().longValue();
  }
}
