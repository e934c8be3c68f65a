package io.binnacle.cel.value;

import java.math.BigDecimal;

/// A duration in nanoseconds, as Go's `time.Duration`.
public record CelDuration(long nanos) implements CelValue {
  private static final long SECOND = 1_000_000_000;

  @Override
  public String typeName() {
    return "google.protobuf.Duration";
  }

  @Override
  public CelValue compare(CelValue other, String operator) {
    return other instanceof CelDuration(long otherNanos)
        ? CelInt.ofOrder(Long.compare(nanos, otherNanos))
        : CelError.NO_OVERLOAD;
  }

  @Override
  public CelValue plus(CelValue other) {
    return switch (other) {
      case CelDuration(long otherNanos) -> of(new CelInt(nanos).plus(new CelInt(otherNanos)));
      case CelTimestamp time -> time.plus(this);
      default -> CelError.NO_OVERLOAD;
    };
  }

  @Override
  public CelValue minus(CelValue other) {
    return other instanceof CelDuration(long otherNanos)
        ? of(new CelInt(nanos).minus(new CelInt(otherNanos)))
        : CelError.NO_OVERLOAD;
  }

  @Override
  public CelValue negated() {
    return of(new CelInt(nanos).negated());
  }

  /// Returns the duration of a number of nanoseconds; returns an error unchanged.
  ///
  /// @param nanos a [CelInt] or an error
  static CelValue of(CelValue nanos) {
    return nanos instanceof CelInt(long number) ? new CelDuration(number) : nanos;
  }

  @Override
  public boolean isZero() {
    return nanos == 0;
  }

  @Override
  public CelValue unsupported(String operator) {
    return CelError.NO_OVERLOAD;
  }

  /// Returns the duration in seconds, e.g. `1.5s`.
  @Override
  public String toString() {
    long whole = nanos / SECOND;
    double seconds = whole + nanos % SECOND / 1e9;
    return new BigDecimal(Double.toString(seconds)).stripTrailingZeros().toPlainString() + "s";
  }
}
