package io.binnacle.dashboard.health;

import io.binnacle.apimachinery.diff.Excerpt;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// What one object contributes to a problem. Unlike its [Health], this stays the same while the
/// kubelet retries, so that a list of problems does not flicker.
///
/// @param since empty if the object does not record it
/// @param quietUntil before this time the state is normal, as when a Pod starts
public record Symptom(
    Health.Level level,
    String reason,
    String message,
    Optional<Instant> since,
    Role role,
    Instant quietUntil) {
  public static final String CRASH_LOOP = "CrashLoopBackOff";
  public static final String RESTARTED = "Restarted";
  public static final String TERMINATING = "Terminating";

  /// How long an object may take to become ready.
  static final Duration STARTUP_TIME = Duration.ofSeconds(30);

  private static final int MAX_REASON_LENGTH = 100;
  private static final int MAX_MESSAGE_LENGTH = 500;

  public Symptom {
    reason = Excerpt.of(reason, MAX_REASON_LENGTH);
    message = Excerpt.of(message, MAX_MESSAGE_LENGTH);
  }

  /// How a symptom relates to those of the object's owners and dependents.
  public enum Role {
    /// Explains why the owners are not ready.
    CAUSE,
    /// A cause whose details are only in Events, such as a volume that cannot be mounted.
    WAIT,
    /// Explains nothing about the owners, such as an evicted Pod that has been replaced.
    ASIDE,
    /// A failed Pod of a Job. It matters only if the Job has a symptom.
    ATTEMPT,
    /// Is explained by any problem of a dependent.
    CONSEQUENCE,
    /// A consequence that is also explained by dependents which are starting or being deleted.
    SHORTFALL
  }

  static Symptom of(Health health, Optional<Instant> since, Role role) {
    return new Symptom(health.level(), health.reason(), health.message(), since, role, Instant.MIN);
  }

  /// Returns a symptom that is quiet during the [#STARTUP_TIME].
  Symptom quietAfter(Optional<Instant> start) {
    return new Symptom(level, reason, message, since, role, endOfStartup(start));
  }

  /// Returns the time until which something that began at `start` counts as starting.
  public static Instant endOfStartup(Optional<Instant> start) {
    return start.map(time -> time.plus(STARTUP_TIME)).orElse(Instant.MIN);
  }

  public boolean isQuiet(Instant now) {
    return now.isBefore(quietUntil);
  }

  public Symptom withMessage(String other) {
    return new Symptom(level, reason, other, since, role, quietUntil);
  }

  /// Returns the reason, with one name for all stages of a crash loop.
  public String cause() {
    return reason.equals(RESTARTED) ? CRASH_LOOP : reason;
  }
}
