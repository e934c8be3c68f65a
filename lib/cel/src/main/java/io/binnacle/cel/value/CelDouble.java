package io.binnacle.cel.value;

import io.binnacle.apimachinery.codec.GoFloat;

public record CelDouble(double value) implements CelValue {
  @Override
  public String typeName() {
    return "double";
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
    return other instanceof CelDouble(double addend)
        ? new CelDouble(value + addend)
        : CelError.NO_OVERLOAD;
  }

  @Override
  public CelValue minus(CelValue other) {
    return other instanceof CelDouble(double subtrahend)
        ? new CelDouble(value - subtrahend)
        : CelError.NO_OVERLOAD;
  }

  @Override
  public CelValue times(CelValue other) {
    return other instanceof CelDouble(double factor)
        ? new CelDouble(value * factor)
        : CelError.NO_OVERLOAD;
  }

  @Override
  public CelValue dividedBy(CelValue other) {
    return other instanceof CelDouble(double divisor)
        ? new CelDouble(value / divisor)
        : CelError.NO_OVERLOAD;
  }

  @Override
  public CelValue negated() {
    return new CelDouble(-value);
  }

  @Override
  public boolean isZero() {
    return value == 0;
  }

  /// Prints the number as Go's format `g`.
  @Override
  public String toString() {
    if (Double.isNaN(value)) {
      return "NaN";
    }
    if (Double.isInfinite(value)) {
      return value > 0 ? "+Inf" : "-Inf";
    }
    return GoFloat.format(value);
  }
}
