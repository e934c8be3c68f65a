package io.binnacle.kernel.metrics;

import static io.binnacle.kernel.metrics.MetricTable.KERNEL;

import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// The sizes of the JVM's memory pools and buffer pools.
final class JvmMemoryMetrics {
  private JvmMemoryMetrics() {}

  static void register(MetricRegistry registry) {
    pools(registry, "used", MemoryPoolMXBean::getUsage, MemoryUsage::getUsed);
    pools(registry, "committed", MemoryPoolMXBean::getUsage, MemoryUsage::getCommitted);
    pools(registry, "max", MemoryPoolMXBean::getUsage, MemoryUsage::getMax);
    pools(
        registry, "used_after_last_gc", MemoryPoolMXBean::getCollectionUsage, MemoryUsage::getUsed);
    buffers(registry, "count_buffers", BufferPoolMXBean::getCount);
    buffers(registry, "memory_used_bytes", BufferPoolMXBean::getMemoryUsed);
    buffers(registry, "total_capacity_bytes", BufferPoolMXBean::getTotalCapacity);
  }

  private static void pools(
      MetricRegistry registry,
      String name,
      Function<MemoryPoolMXBean, @Nullable MemoryUsage> usageOf,
      ToLongFunction<MemoryUsage> bytes) {
    registry.gaugesFrom(
        KERNEL.get("jvm_memory_" + name + "_bytes"),
        series -> {
          for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            MemoryUsage usage = usageOf.apply(pool);
            if (usage != null) {
              String area = pool.getType() == MemoryType.HEAP ? "heap" : "nonheap";
              series.call((double) bytes.applyAsLong(usage), area, pool.getName());
            }
          }
        });
  }

  private static void buffers(
      MetricRegistry registry, String name, ToLongFunction<BufferPoolMXBean> value) {
    registry.gaugesFrom(
        KERNEL.get("jvm_buffer_" + name),
        series ->
            ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class)
                .forEach(pool -> series.call((double) value.applyAsLong(pool), pool.getName())));
  }
}
