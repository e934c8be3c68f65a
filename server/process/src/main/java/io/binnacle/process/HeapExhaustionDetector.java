package io.binnacle.process;

import java.util.concurrent.TimeUnit;

/// Decides from periodic samples whether the heap is exhausted or only busy.
///
/// Samples are judged in windows of ten seconds, which do not overlap. The heap is exhausted if no
/// sample of a window found room for a request. It is also exhausted if nearly all of it was in use
/// in each sample, and the process spent most of the window collecting garbage. The detector uses
/// only primitive values, since a full heap has no room for objects. Confined to one thread.
final class HeapExhaustionDetector {
  static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(10);

  /// A window has at least this many samples, even if a collection takes longer than
  /// `WINDOW_NANOS`.
  private static final int MIN_SAMPLES = 3;

  private static final double NEARLY_ALL = 0.85;
  private static final double GC_TIME_SHARE = 0.7;

  private long windowStart;
  private long collectingNanosAtStart;
  private int samples;
  private boolean foundRoom;
  private double minInUse = 1;

  /// @param nanos the time on the monotonic clock
  /// @param collectingNanos the total time of garbage collections since the start of the process
  HeapExhaustionDetector(long nanos, long collectingNanos) {
    windowStart = nanos;
    collectingNanosAtStart = collectingNanos;
  }

  /// Whether so much is in use that only an attempt to allocate shows whether there is room.
  static boolean isNearlyAllInUse(double inUse) {
    return inUse >= NEARLY_ALL;
  }

  /// Adds a sample.
  ///
  /// @param inUse the part of the maximum heap that is in use, garbage included
  /// @param room whether there was room for a request
  /// @return whether the heap is exhausted
  boolean sample(long nanos, long collectingNanos, double inUse, boolean room) {
    samples++;
    foundRoom |= room;
    minInUse = Math.min(minInUse, inUse);
    long window = nanos - windowStart;
    if (window < WINDOW_NANOS || samples < MIN_SAMPLES) {
      return false;
    }
    boolean mostlyCollects =
        isNearlyAllInUse(minInUse)
            && collectingNanos - collectingNanosAtStart >= GC_TIME_SHARE * window;
    boolean isExhausted = !foundRoom || mostlyCollects;
    windowStart = nanos;
    collectingNanosAtStart = collectingNanos;
    samples = 0;
    foundRoom = false;
    minInUse = 1;
    return isExhausted;
  }
}
