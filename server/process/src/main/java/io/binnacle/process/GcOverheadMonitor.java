package io.binnacle.process;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Notices a process that does little but pause for garbage collection.
///
/// The [HeapMonitor] cannot: it allocates and takes the heap's lock, and both can then take
/// minutes. This class does neither. Confined to its thread.
final class GcOverheadMonitor {
  private static final long SAMPLE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(30);

  /// A longer sample counts no more, since the process may have been suspended in a collection.
  private static final long LONGEST_SAMPLE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final double PAUSED_SHARE = 0.9;

  /// The time in samples with mostly pauses, less the time in other samples since.
  private long lostNanos;

  static void start(Runnable whenExceeded) {
    Thread.ofPlatform()
        .daemon()
        .name("gc-watch")
        .start(() -> new GcOverheadMonitor().run(whenExceeded));
  }

  private void run(Runnable whenExceeded) {
    // A short command needs none of this.
    LockSupport.parkNanos(SAMPLE_INTERVAL_NANOS);
    EmergencyExit.prepareNativeExit();
    // The cycles of ZGC and Shenandoah run concurrently.
    GarbageCollectorMXBean[] collectors =
        ManagementFactory.getGarbageCollectorMXBeans().stream()
            .filter(collector -> !collector.getName().endsWith("Cycles"))
            .toArray(GarbageCollectorMXBean[]::new);
    while (true) {
      long began = System.nanoTime();
      long pausedBefore = HeapMonitor.collectingNanos(collectors);
      LockSupport.parkNanos(SAMPLE_INTERVAL_NANOS);
      long paused = HeapMonitor.collectingNanos(collectors) - pausedBefore;
      if (sample(System.nanoTime() - began, paused)) {
        whenExceeded.run();
      }
    }
  }

  /// Adds a sample, and returns whether the limit is exceeded.
  boolean sample(long elapsedNanos, long pausedNanos) {
    long counted = Math.min(elapsedNanos, LONGEST_SAMPLE_NANOS);
    lostNanos =
        Math.max(0, lostNanos + (pausedNanos >= PAUSED_SHARE * elapsedNanos ? counted : -counted));
    return lostNanos >= LIMIT_NANOS;
  }
}
