package io.binnacle.cel.value;

/// An unsigned integer. Operators return an error when the result does not fit 64 bits.
///
/// @param value the 64 bits of the number
public record CelUint(long value) implements CelValue {
  /// Returns the double that is nearest to 64 unsigned bits.
  public static double toDouble(long unsigned) {
    return unsigned >= 0 ? unsigned : ((unsigned >>> 1) | (unsigned & 1)) * 2.0;
  }

  @Override
  public String typeName() {
    return "uint";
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
    if (!(other instanceof CelUint(long addend))) {
      return CelError.NO_OVERLOAD;
    }
    long sum = value + addend;
    return Long.compareUnsigned(sum, value) < 0 ? CelError.UINT_OVERFLOW : new CelUint(sum);
  }

  @Override
  public CelValue minus(CelValue other) {
    if (!(other instanceof CelUint(long subtrahend))) {
      return CelError.NO_OVERLOAD;
    }
    return Long.compareUnsigned(subtrahend, value) > 0
        ? CelError.UINT_OVERFLOW
        : new CelUint(value - subtrahend);
  }

  @Override
  public CelValue times(CelValue other) {
    if (!(other instanceof CelUint(long factor))) {
      return CelError.NO_OVERLOAD;
    }
    return Math.unsignedMultiplyHigh(value, factor) == 0
        ? new CelUint(value * factor)
        : CelError.UINT_OVERFLOW;
  }

  @Override
  public CelValue dividedBy(CelValue other) {
    if (!(other instanceof CelUint(long divisor))) {
      return CelError.NO_OVERLOAD;
    }
    return divisor == 0
        ? CelError.DIVISION_BY_ZERO
        : new CelUint(Long.divideUnsigned(value, divisor));
  }

  @Override
  public CelValue modulo(CelValue other) {
    if (!(other instanceof CelUint(long divisor))) {
      return CelError.NO_OVERLOAD;
    }
    return divisor == 0
        ? CelError.MODULUS_BY_ZERO
        : new CelUint(Long.remainderUnsigned(value, divisor));
  }

  @Override
  public boolean isZero() {
    return value == 0;
  }

  @Override
  public String toString() {
    return Long.toUnsignedString(value);
  }
}
