package io.binnacle.spi.storage;

import java.time.Duration;

/// The options of a watch.
///
/// @param previous whether events have the entry that was replaced
/// @param progressInterval the longest time without a batch: an idle subscription receives a
///   progress notification this often
/// @param buffer the number of batches that may wait for the listener before the subscription ends
///   with `SLOW_CONSUMER`
public record WatchOptions(boolean previous, Duration progressInterval, int buffer) {
  public WatchOptions {
    if (buffer < 1 || progressInterval.isNegative() || progressInterval.isZero()) {
      throw new IllegalArgumentException("buffer and progressInterval must be positive");
    }
  }

  public static WatchOptions usual() {
    return new WatchOptions(/* previous= */ true, Duration.ofSeconds(5), 4096);
  }
}
