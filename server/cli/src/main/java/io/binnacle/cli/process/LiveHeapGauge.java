package io.binnacle.cli.process;

import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.GcInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Tells whether live objects fill nearly all of the heap.
///
/// Reading how much was in use after the last collection costs nothing, but that can include
/// garbage. If it is much, a full collection shows how much of it is live. Without that, a server
/// that refuses writes for lack of memory would never notice that there is room again.
///
/// Confined to one thread.
final class LiveHeapGauge {
  /// Above this share of the heap collections become long and frequent.
  private static final double NEARLY_FULL = 0.8;

  /// Below this share the heap no longer counts as nearly full. It is a little lower, so that the
  /// result does not change all the time.
  private static final double ENOUGH = 0.75;

  /// Above this share the heap counts as nearly full even if no full collection is due yet.
  private static final double FULL_WITH_GARBAGE = 0.9;

  private static final long MIN_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

  /// The divisor of the time: full collections take at most a twentieth of it.
  private static final int TIME_DIVISOR = 20;

  private final Runtime runtime = Runtime.getRuntime();
  private final List<GarbageCollectorMXBean> collectors;
  private final List<String> heapPools;
  private long nextCollection = System.nanoTime();
  private boolean isFullOfLiveObjects;

  private LiveHeapGauge(List<GarbageCollectorMXBean> collectors, List<String> heapPools) {
    this.collectors = collectors;
    this.heapPools = heapPools;
  }

  /// Returns an instance that measures nothing, for the time before the MXBeans are loaded.
  static LiveHeapGauge none() {
    return new LiveHeapGauge(List.of(), List.of());
  }

  static LiveHeapGauge ofProcess() {
    return new LiveHeapGauge(
        ManagementFactory.getPlatformMXBeans(GarbageCollectorMXBean.class).stream()
            // The pauses of G1's marking leave the young generation full of garbage.
            .filter(collector -> !collector.getName().equals("G1 Concurrent GC"))
            .toList(),
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP)
            .map(MemoryPoolMXBean::getName)
            .toList());
  }

  /// Reads how much was in use after the last collection, and runs a full one if that is much.
  ///
  /// @return whether live objects fill so much of the heap that there is no room for more data
  boolean sample() {
    double left = (double) usedAfterCollection() / runtime.maxMemory();
    if (left < ENOUGH) {
      isFullOfLiveObjects = false;
    } else if (isFullOfLiveObjects || left >= NEARLY_FULL) {
      long now = System.nanoTime();
      if (now - nextCollection >= 0) {
        System.gc();
        long end = System.nanoTime();
        nextCollection = end + Math.max(MIN_INTERVAL_NANOS, TIME_DIVISOR * (end - now));
        double live = (double) (runtime.totalMemory() - runtime.freeMemory()) / runtime.maxMemory();
        isFullOfLiveObjects = live >= (isFullOfLiveObjects ? ENOUGH : NEARLY_FULL);
      } else {
        isFullOfLiveObjects |= left >= FULL_WITH_GARBAGE;
      }
    }
    return isFullOfLiveObjects;
  }

  /// The number of bytes in use after the last collection of any collector.
  private long usedAfterCollection() {
    long latest = -1;
    long used = 0;
    for (GarbageCollectorMXBean collector : collectors) {
      GcInfo last = collector.getLastGcInfo();
      if (last != null && last.getEndTime() > latest) {
        latest = last.getEndTime();
        used = 0;
        for (String pool : heapPools) {
          MemoryUsage left = last.getMemoryUsageAfterGc().get(pool);
          used += left == null ? 0 : left.getUsed();
        }
      }
    }
    return used;
  }
}
