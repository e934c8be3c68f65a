package io.binnacle.process;

import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.GcInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.OptionalLong;

/// The heap of this process, as its MXBeans report it.
final class ProcessHeap implements LiveHeapGauge.Heap {
  private final Runtime runtime = Runtime.getRuntime();
  private final List<GarbageCollectorMXBean> collectors =
      ManagementFactory.getPlatformMXBeans(GarbageCollectorMXBean.class).stream()
          // The pauses of G1's marking leave the young generation full of garbage.
          .filter(collector -> !collector.getName().equals("G1 Concurrent GC"))
          .toList();
  private final List<String> pools =
      ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getType() == MemoryType.HEAP)
          .map(MemoryPoolMXBean::getName)
          .toList();

  @Override
  public long maxBytes() {
    return runtime.maxMemory();
  }

  @Override
  public long usedAfterLastCollection() {
    long latest = -1;
    long used = 0;
    for (GarbageCollectorMXBean collector : collectors) {
      GcInfo last = collector.getLastGcInfo();
      if (last != null && last.getEndTime() > latest) {
        latest = last.getEndTime();
        used = 0;
        for (String pool : pools) {
          MemoryUsage left = last.getMemoryUsageAfterGc().get(pool);
          used += left == null ? 0 : left.getUsed();
        }
      }
    }
    return used;
  }

  @Override
  public OptionalLong collectFully() {
    WeakReference<Object> garbage = new WeakReference<>(new Object());
    System.gc();
    // With -XX:+DisableExplicitGC, the call does nothing.
    return garbage.refersTo(null)
        ? OptionalLong.of(runtime.totalMemory() - runtime.freeMemory())
        : OptionalLong.empty();
  }
}
