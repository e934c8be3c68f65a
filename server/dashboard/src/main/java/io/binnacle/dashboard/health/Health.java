package io.binnacle.dashboard.health;

import com.fasterxml.jackson.annotation.JsonValue;
import io.binnacle.apimachinery.diff.Excerpt;
import java.util.Locale;

/// The state of an object in a few words.
///
/// @param reason as in kubectl's STATUS column, such as `CrashLoopBackOff` or `2/3 ready`
/// @param message the explanation; may be empty
/// @param restarts the container restarts of a Pod
public record Health(Level level, String reason, String message, long restarts) {
  private static final int MAX_REASON_LENGTH = 100;
  private static final int MAX_MESSAGE_LENGTH = 2000;

  /// For objects that have no status, such as ConfigMaps.
  static final Health NO_STATUS = info("");

  public Health {
    reason = Excerpt.of(reason, MAX_REASON_LENGTH);
    message = Excerpt.of(message, MAX_MESSAGE_LENGTH);
  }

  /// From best to worst.
  public enum Level {
    OK,
    /// Neither good nor bad: starting, being deleted, switched off, or without a status.
    INFO,
    /// Not as specified, but may get there without help.
    WARNING,
    ERROR;

    @JsonValue
    public String id() {
      return name().toLowerCase(Locale.ROOT);
    }

    public Level orWorse(Level other) {
      return compareTo(other) < 0 ? other : this;
    }
  }

  static Health ok(String reason) {
    return new Health(Level.OK, reason, "", 0);
  }

  static Health info(String reason) {
    return new Health(Level.INFO, reason, "", 0);
  }

  static Health warning(String reason, String message) {
    return new Health(Level.WARNING, reason, message, 0);
  }

  static Health error(String reason, String message) {
    return new Health(Level.ERROR, reason, message, 0);
  }

  Health withLevel(Level other) {
    return new Health(other, reason, message, restarts);
  }

  Health withRestarts(long count) {
    return new Health(level, reason, message, count);
  }
}
