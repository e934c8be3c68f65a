package io.binnacle.controllers.autoscaler;

import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// The value of a metric for one pod.
///
/// @param time when it was measured
/// @param window the period before `time` over which the value is averaged
/// @param milli the value in thousandths
record PodMetric(Instant time, Duration window, long milli) {

  /// Returns a quantity in thousandths, rounded up.
  static Optional<Long> milli(Optional<Value> quantity) {
    return quantity(quantity).map(PodMetric::milli);
  }

  /// Parses a quantity, which can be a text or a number.
  static Optional<Quantity> quantity(Optional<Value> value) {
    return value
        .map(written -> written instanceof TextValue(String text) ? text : written.toString())
        .flatMap(Quantity::parse);
  }

  private static long milli(Quantity quantity) {
    BigDecimal milli = quantity.amount().movePointRight(3).setScale(0, RoundingMode.UP);
    return milli.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue();
  }

  /// Formats a number of thousandths as a quantity.
  static String text(long milli, Quantity.Format format) {
    return new Quantity(BigDecimal.valueOf(milli, 3), format).canonical();
  }
}
