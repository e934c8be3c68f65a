package io.binnacle.cel.value;

/// Compares numbers of different types by their mathematical values, as CEL does. Pure.
final class Numbers {
  private Numbers() {}

  static CelValue equal(CelValue one, CelValue other) {
    if (isNan(one) || isNan(other) || !isNumber(other)) {
      return CelBool.FALSE;
    }
    return CelBool.of(order(one, other) == 0);
  }

  static CelValue compare(CelValue one, CelValue other) {
    if (isNan(one)) {
      return CelError.UNORDERED;
    }
    if (!isNumber(other)) {
      return CelError.NO_OVERLOAD;
    }
    return isNan(other) ? CelError.UNORDERED : CelInt.ofOrder(order(one, other));
  }

  private static boolean isNumber(CelValue value) {
    return value instanceof CelInt || value instanceof CelUint || value instanceof CelDouble;
  }

  private static boolean isNan(CelValue value) {
    return value instanceof CelDouble(double number) && Double.isNaN(number);
  }

  private static int order(CelValue one, CelValue other) {
    if (one instanceof CelDouble || other instanceof CelDouble) {
      return order(toDouble(one), toDouble(other));
    }
    if (isNegative(one) != isNegative(other)) {
      return isNegative(one) ? -1 : 1;
    }
    // Integers of one sign are in the order of their bits.
    return Long.compareUnsigned(bits(one), bits(other));
  }

  private static boolean isNegative(CelValue integer) {
    return integer instanceof CelInt(long signed) && signed < 0;
  }

  private static long bits(CelValue integer) {
    return integer instanceof CelInt(long signed) ? signed : ((CelUint) integer).value();
  }

  private static double toDouble(CelValue number) {
    if (number instanceof CelDouble(double value)) {
      return value;
    }
    return number instanceof CelInt(long signed) ? (double) signed : CelUint.toDouble(bits(number));
  }

  /// Orders numbers of which none is NaN; `-0.0` equals `0.0`.
  private static int order(double one, double other) {
    return one < other ? -1 : one > other ? 1 : 0;
  }
}
