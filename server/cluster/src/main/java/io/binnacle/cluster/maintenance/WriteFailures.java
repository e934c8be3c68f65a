package io.binnacle.cluster.maintenance;

import io.binnacle.spi.Meters;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageProblem;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Counts failed commits, and decides when they are a lasting problem. Thread-safe.
final class WriteFailures {
  private static final Logger LOG = LoggerFactory.getLogger(WriteFailures.class);

  /// Longer than an election.
  private static final Duration LASTING = Duration.ofSeconds(5);

  /// An API server renews its Lease more often. A store-only server may not write again for long.
  private static final Duration FORGOTTEN_AFTER = Duration.ofMinutes(1);

  /// Why a commit failed. Alert rules select by [#id].
  enum Reason {
    UNAVAILABLE,
    TIMEOUT,
    UNKNOWN_OUTCOME,
    NO_SPACE,
    ERROR;

    /// Returns empty if the caller or a shutdown is the cause.
    static Optional<Reason> of(StorageException.Code code) {
      return switch (code) {
        case NO_LEADER -> Optional.of(UNAVAILABLE);
        case TIMEOUT -> Optional.of(TIMEOUT);
        case INDETERMINATE -> Optional.of(UNKNOWN_OUTCOME);
        case NO_SPACE -> Optional.of(NO_SPACE);
        case CORRUPT, ENGINE_FAILED, UNSUPPORTED -> Optional.of(ERROR);
        case CLOSED,
            COMPACTED,
            FUTURE_REVISION,
            SLOW_CONSUMER,
            TOO_LARGE,
            LEASE_NOT_FOUND,
            MEMBER ->
            Optional.empty();
      };
    }

    String id() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /// Failures without a success between them. Times are those of `nanoTime`.
  ///
  /// @param began when the first commit began
  /// @param firstFailed when it failed
  /// @param reason that of the last failure, like `cause`
  private record Streak(
      long began,
      long firstFailed,
      long lastFailed,
      Reason reason,
      String cause,
      boolean isLasting) {}

  private final LongSupplier nanoTime;
  private final Map<Reason, Meters.Counter> counters = new EnumMap<>(Reason.class);
  private volatile @Nullable Streak streak;

  WriteFailures(Meters meters, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    for (Reason reason : Reason.values()) {
      counters.put(reason, meters.counter("write_failures", "reason", reason.id()));
    }
  }

  void recordSuccess() {
    if (streak != null && endStreak()) {
      LOG.atInfo().log("writes to the store succeed again");
    }
  }

  /// Counts a failure that the store explains in its own health.
  void recordKnownOutage(Reason reason) {
    count(reason);
    endStreak();
  }

  /// Returns whether the streak was lasting.
  private synchronized boolean endStreak() {
    Streak ended = streak;
    streak = null;
    return ended != null && ended.isLasting();
  }

  /// @param began when the commit began
  synchronized void recordFailure(Reason reason, String cause, long began) {
    count(reason);
    long now = nanoTime.getAsLong();
    Streak before = current().orElse(new Streak(began, now, now, reason, cause, false));
    // Commits that were under way together can all fail for one brief cause.
    boolean isNewAttempt = began - before.firstFailed() >= 0;
    boolean isLasting =
        before.isLasting() || (isNewAttempt && now - before.began() >= LASTING.toNanos());
    streak = new Streak(before.began(), before.firstFailed(), now, reason, cause, isLasting);
    if (isLasting && !before.isLasting()) {
      LOG.atError()
          .addKeyValue("cause", cause)
          .log("writes to the store keep failing; run \"binnacle doctor\" for the remedy");
    }
  }

  private void count(Reason reason) {
    Optional.ofNullable(counters.get(reason)).ifPresent(Meters.Counter::increment);
  }

  private Optional<Streak> current() {
    return Optional.ofNullable(streak)
        .filter(last -> nanoTime.getAsLong() - last.lastFailed() < FORGOTTEN_AFTER.toNanos());
  }

  /// Returns the problem while writes keep failing. Never blocks.
  Optional<StorageProblem> problem() {
    return current().filter(Streak::isLasting).map(WriteFailures::describe);
  }

  private static StorageProblem describe(Streak streak) {
    String message =
        "writes have failed for %d s: %s"
            .formatted(
                Duration.ofNanos(streak.lastFailed() - streak.began()).toSeconds(), streak.cause());
    return streak.reason() == Reason.NO_SPACE
        ? StorageProblem.critical(
            StorageProblem.NO_SPACE, message, "delete objects, or give the store more space")
        : StorageProblem.critical(
            "writes",
            message,
            "remove that cause; for details, read the log of this server, and that of the database"
                + " if the store is external");
  }
}
