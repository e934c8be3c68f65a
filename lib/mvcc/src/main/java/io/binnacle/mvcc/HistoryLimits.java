package io.binnacle.mvcc;

import io.binnacle.spi.SpiException;
import java.time.Duration;

/// Limits how much history a store keeps: revisions beyond any limit are compacted.
///
/// @param age the maximum age of the history; zero for no limit
/// @param revisions the number of revisions before the newest that can be read; zero for no limit
/// @param bytes the size of the history; zero for no limit
public record HistoryLimits(Duration age, long revisions, long bytes) {
  /// Keeps all history.
  public static final HistoryLimits NONE = new HistoryLimits(Duration.ZERO, 0);

  public HistoryLimits {
    // The messages contain the names of the settings, which are the same in all stores.
    if (age.isNegative()) {
      throw new IllegalArgumentException("compaction-interval must not be negative");
    }
    if (revisions < 0) {
      throw new IllegalArgumentException("compaction-revisions must not be negative");
    }
    if (bytes < 0) {
      throw new IllegalArgumentException("compaction-bytes must not be negative");
    }
  }

  /// Limits without one for the size.
  public HistoryLimits(Duration age, long revisions) {
    this(age, revisions, 0);
  }

  /// Returns the limits of a store's settings.
  public static HistoryLimits configured(Duration age, long revisions, long bytes)
      throws SpiException {
    try {
      return new HistoryLimits(age, revisions, bytes);
    } catch (IllegalArgumentException e) {
      throw SpiException.misconfigured(String.valueOf(e.getMessage()));
    }
  }
}
