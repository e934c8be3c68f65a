package io.binnacle.backend.raft.channel;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs why connections on the peer port ended before their first call. Members and strangers try
/// again and again, so each reason is logged once an hour. Thread-safe.
final class RefusalLog {
  private static final Logger LOG = LoggerFactory.getLogger(RefusalLog.class);
  private static final long REPEAT_NANOS = TimeUnit.HOURS.toNanos(1);

  /// The maximum number of remembered reasons, since strangers may cause many.
  private static final int MAX_REASONS = 100;

  private final LongSupplier nanoTime;

  /// When each reason was logged last, oldest first. Not a Caffeine cache, which every start would
  /// have to load.
  private final Map<String, Long> loggedAt = new LinkedHashMap<>();

  /// @param nanoTime the monotonic clock
  RefusalLog(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /// @param address the other end
  void log(Object address, String reason) {
    if (isDue(reason)) {
      LOG.atWarn()
          .addKeyValue("address", address)
          .addKeyValue("reason", reason)
          .log("rejected a connection on the peer port; repeats are not logged for an hour");
    }
  }

  synchronized boolean isDue(String reason) {
    long now = nanoTime.getAsLong();
    Long last = loggedAt.get(reason);
    if (last != null && now - last < REPEAT_NANOS) {
      return false;
    }
    loggedAt.remove(reason); // So that it moves to the end.
    loggedAt.put(reason, now);
    if (loggedAt.size() > MAX_REASONS) {
      loggedAt.remove(loggedAt.keySet().iterator().next());
    }
    return true;
  }
}
