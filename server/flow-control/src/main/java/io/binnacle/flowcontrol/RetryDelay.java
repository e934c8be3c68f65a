package io.binnacle.flowcontrol;

/// After how many seconds refused clients of a priority level should try again: longer while many
/// are refused, as upstream decides it. Thread-safe.
final class RetryDelay {
  private static final int LONGEST = 32;

  /// How many requests may be refused per second of the delay before it grows.
  private static final int TOLERATED = 3;

  /// The refusals in each of the latest seconds, by the second modulo the length.
  private final int[] refusals = new int[LONGEST + 1];

  private long second;
  private long lastGrowth = Long.MIN_VALUE / 2;
  private int delay = 1;

  /// Notes a refusal.
  ///
  /// @param now the time in seconds
  /// @return the delay to tell the client
  synchronized int refuse(long now) {
    if (now != second) {
      forgetUntil(now);
      adjust(now);
    }
    refusals[index(now)]++;
    return delay;
  }

  private void forgetUntil(long now) {
    long oldest = Math.max(second + 1, now - LONGEST);
    for (long passed = oldest; passed <= now; passed++) {
      refusals[index(passed)] = 0;
    }
    second = now;
  }

  private static int index(long time) {
    return Math.floorMod(time, LONGEST + 1);
  }

  private void adjust(long now) {
    int recent = 0;
    for (int ago = 1; ago <= delay; ago++) {
      recent += refusals[index(now - ago)];
    }
    if (recent >= TOLERATED * delay && now - lastGrowth >= delay) {
      delay = Math.min(2 * delay, LONGEST);
      lastGrowth = now;
    } else if (recent < delay && delay > 1) {
      delay--;
    }
  }
}
