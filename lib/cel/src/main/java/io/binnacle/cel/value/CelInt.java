package io.binnacle.cel.value;

/// A signed integer. Operators return an error when the result does not fit 64 bits.
public record CelInt(long value) implements CelValue {
  public static final CelInt LESS = new CelInt(-1);
  public static final CelInt EQUAL = new CelInt(0);
  public static final CelInt GREATER = new CelInt(1);

  /// Returns [#LESS], [#EQUAL] or [#GREATER] for a negative number, zero or a positive number.
  static CelInt ofOrder(int order) {
    return order < 0 ? LESS : order > 0 ? GREATER : EQUAL;
  }

  @Override
  public String typeName() {
    return "int";
  }

  @Override
  public CelValue equalTo(CelValue other) {
    return Numbers.equal(this, other);
  }

  @Override
  public CelValue compare(CelValue other, String operator) {
    return Numbers.compare(this, other);
  }

  @Override
  public CelValue plus(CelValue other) {
    if (!(other instanceof CelInt(long addend))) {
      return CelError.NO_OVERLOAD;
    }
    long sum = value + addend;
    return ((value ^ sum) & (addend ^ sum)) < 0 ? CelError.INT_OVERFLOW : new CelInt(sum);
  }

  @Override
  public CelValue minus(CelValue other) {
    if (!(other instanceof CelInt(long subtrahend))) {
      return CelError.NO_OVERLOAD;
    }
    long difference = value - subtrahend;
    return ((value ^ subtrahend) & (value ^ difference)) < 0
        ? CelError.INT_OVERFLOW
        : new CelInt(difference);
  }

  @Override
  public CelValue times(CelValue other) {
    if (!(other instanceof CelInt(long factor))) {
      return CelError.NO_OVERLOAD;
    }
    long product = value * factor;
    return Math.multiplyHigh(value, factor) == product >> 63
        ? new CelInt(product)
        : CelError.INT_OVERFLOW;
  }

  @Override
  public CelValue dividedBy(CelValue other) {
    if (!(other instanceof CelInt(long divisor))) {
      return CelError.NO_OVERLOAD;
    }
    if (divisor == 0) {
      return CelError.DIVISION_BY_ZERO;
    }
    return overflows(divisor) ? CelError.INT_OVERFLOW : new CelInt(value / divisor);
  }

  @Override
  public CelValue modulo(CelValue other) {
    if (!(other instanceof CelInt(long divisor))) {
      return CelError.NO_OVERLOAD;
    }
    if (divisor == 0) {
      return CelError.MODULUS_BY_ZERO;
    }
    return overflows(divisor) ? CelError.INT_OVERFLOW : new CelInt(value % divisor);
  }

  private boolean overflows(long divisor) {
    return value == Long.MIN_VALUE && divisor == -1;
  }

  @Override
  public CelValue negated() {
    return value == Long.MIN_VALUE ? CelError.INT_OVERFLOW : new CelInt(-value);
  }

  @Override
  public boolean isZero() {
    return value == 0;
  }

  @Override
  public String toString() {
    return Long.toString(value);
  }
}
