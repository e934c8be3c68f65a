package io.binnacle.controllers.job;

import io.binnacle.views.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Delays the replacement of failed pods: by 10 seconds after the first failure, twice as long
/// after each further one, up to 10 minutes.
///
/// @param failures how many pods have failed since the last success
/// @param lastFailure when the last of them failed; meaningless without failures
record Backoff(int failures, Instant lastFailure) {
  static final Backoff NONE = new Backoff(0, Instant.EPOCH);
  private static final Duration FIRST = Duration.ofSeconds(10);
  private static final Duration LONGEST = Duration.ofMinutes(10);

  /// Returns the state after more pods have ended.
  Backoff after(List<Pod> succeeded, List<Pod> failed) {
    Optional<Instant> lastSuccess = succeeded.stream().map(EndTime::of).max(Instant::compareTo);
    List<Instant> newFailures =
        failed.stream()
            .map(EndTime::of)
            .filter(time -> lastSuccess.isEmpty() || time.isAfter(lastSuccess.get()))
            .sorted()
            .toList();
    Backoff before = lastSuccess.isPresent() ? NONE : this;
    return newFailures.isEmpty()
        ? before
        : new Backoff(before.failures + newFailures.size(), newFailures.getLast());
  }

  /// Returns how long no pod may be created; zero or negative if one may be created now.
  Duration remaining(Instant now) {
    if (failures == 0) {
      return Duration.ZERO;
    }
    Duration delay = FIRST.multipliedBy(1L << Math.min(failures - 1, 10));
    Instant end = lastFailure.plus(delay.compareTo(LONGEST) < 0 ? delay : LONGEST);
    return Duration.between(now, end);
  }
}
