package io.binnacle.audit;

import java.time.Duration;

/// How events get to a backend.
///
/// @param bufferSize how many events may wait; more are lost
/// @param maxBatchSize how many events are written together
/// @param maxWait how long events wait for more
/// @param throttle how often batches are written at most
public record BatchOptions(
    Mode mode, int bufferSize, int maxBatchSize, Duration maxWait, Throttle throttle) {

  /// Whether requests wait for the backend.
  public enum Mode {
    /// Events are written later, by another thread.
    BATCH,
    /// Requests wait until their events are written, or lost.
    BLOCKING,
    /// Requests also fail if their first event is lost.
    BLOCKING_STRICT
  }

  /// A limit on batches.
  ///
  /// @param perSecond the average; 0 for no limit
  /// @param burst how many may follow each other at once
  public record Throttle(double perSecond, int burst) {
    public static final Throttle NONE = new Throttle(0, 0);
  }
}
