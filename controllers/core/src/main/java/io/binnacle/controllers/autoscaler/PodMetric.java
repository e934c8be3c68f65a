package io.binnacle.controllers.autoscaler;

import io.binnacle.spi.model.Quantity;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;

/// The value of a metric for one pod.
///
/// @param time when it was measured
/// @param window the period before `time` over which the value is averaged
/// @param milli the value in thousandths
record PodMetric(Instant time, Duration window, long milli) {

  /// Returns a quantity in thousandths, rounded up.
  static long milli(Quantity quantity) {
    BigDecimal milli = quantity.amount().movePointRight(3).setScale(0, RoundingMode.UP);
    return milli.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue();
  }

  /// Returns a number of thousandths as a quantity.
  static Quantity quantity(long milli, Quantity.Format format) {
    return new Quantity(BigDecimal.valueOf(milli, 3), format);
  }
}
