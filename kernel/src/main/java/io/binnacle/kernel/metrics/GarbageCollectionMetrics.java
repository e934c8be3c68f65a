package io.binnacle.kernel.metrics;

import static io.binnacle.kernel.metrics.MetricTable.KERNEL;

import com.sun.management.GarbageCollectionNotificationInfo;
import com.sun.management.GcInfo;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Summary;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.management.ListenerNotFoundException;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import javax.management.openmbean.CompositeData;

/// Listens to the JVM's garbage collections until it is closed.
final class GarbageCollectionMetrics implements AutoCloseable {
  private final List<MemoryPoolMXBean> heap =
      ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getType() == MemoryType.HEAP)
          .toList();

  /// The pools of the young generation have no usage threshold.
  private final List<MemoryPoolMXBean> oldGeneration =
      heap.stream().filter(MemoryPoolMXBean::isUsageThresholdSupported).toList();

  private final List<NotificationEmitter> collectors =
      ManagementFactory.getGarbageCollectorMXBeans().stream()
          .map(NotificationEmitter.class::cast)
          .toList();

  private final NotificationListener listener = (notification, _) -> record(notification);
  private final Summary pauses;
  private final Summary concurrentPhases;
  private final Counter allocated;
  private final Counter promoted;
  private long heapAfterLastCollection;

  GarbageCollectionMetrics(MetricRegistry registry) {
    pauses = registry.summary(KERNEL.get("jvm_gc_pause_seconds"));
    concurrentPhases = registry.summary(KERNEL.get("jvm_gc_concurrent_phase_time_seconds"));
    allocated = registry.counter(KERNEL.get("jvm_gc_memory_allocated_bytes_total"));
    promoted = registry.counter(KERNEL.get("jvm_gc_memory_promoted_bytes_total"));
    registry.gaugeFrom(
        KERNEL.get("jvm_gc_live_data_size_bytes"),
        () -> oldGeneration.stream().mapToLong(pool -> pool.getCollectionUsage().getUsed()).sum());
    registry.gaugeFrom(
        KERNEL.get("jvm_gc_max_data_size_bytes"),
        () -> oldGeneration.stream().mapToLong(pool -> pool.getUsage().getMax()).max().orElse(0));
    collectors.forEach(collector -> collector.addNotificationListener(listener, null, null));
  }

  private synchronized void record(Notification notification) {
    var event = GarbageCollectionNotificationInfo.from((CompositeData) notification.getUserData());
    GcInfo collection = event.getGcInfo();
    boolean isConcurrent =
        event.getGcCause().equals("No GC") || event.getGcName().endsWith("Cycles");
    (isConcurrent ? concurrentPhases : pauses)
        .labelValues(event.getGcAction(), event.getGcCause(), event.getGcName())
        .observe(collection.getDuration() / 1e3);
    Map<String, MemoryUsage> before = collection.getMemoryUsageBeforeGc();
    Map<String, MemoryUsage> after = collection.getMemoryUsageAfterGc();
    // The pauses of concurrent collectors report no sizes.
    if (used(heap, before) > 0) {
      allocated.inc(Math.max(0, used(heap, before) - heapAfterLastCollection));
      promoted.inc(Math.max(0, used(oldGeneration, after) - used(oldGeneration, before)));
      heapAfterLastCollection = used(heap, after);
    }
  }

  private static long used(List<MemoryPoolMXBean> pools, Map<String, MemoryUsage> usageByPool) {
    return pools.stream()
        .mapToLong(pool -> Objects.requireNonNull(usageByPool.get(pool.getName())).getUsed())
        .sum();
  }

  @Override
  public void close() {
    try {
      for (NotificationEmitter collector : collectors) {
        collector.removeNotificationListener(listener);
      }
    } catch (ListenerNotFoundException e) {
      throw new IllegalStateException("already closed", e);
    }
  }
}
