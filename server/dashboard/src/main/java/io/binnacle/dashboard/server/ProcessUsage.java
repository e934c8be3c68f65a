package io.binnacle.dashboard.server;

import com.sun.management.OperatingSystemMXBean;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.lang.management.RuntimeMXBean;
import java.time.Instant;

/// The CPU time and memory of the server's process. Thread-safe.
final class ProcessUsage {

  ObjectValue read() {
    RuntimeMXBean runtime = ManagementFactory.getRuntimeMXBean();
    MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
    return ObjectValue.builder()
        .put("started", Instant.ofEpochMilli(runtime.getStartTime()).toString())
        .put("uptimeSeconds", NumberValue.of(runtime.getUptime() / 1e3))
        .put("cpuSeconds", NumberValue.of(cpuNanos() / 1e9))
        .put("processors", Runtime.getRuntime().availableProcessors())
        .put("heapBytes", heap.getUsed())
        .put("heapLimitBytes", heap.getMax())
        .build();
  }

  private static long cpuNanos() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
        ? system.getProcessCpuTime()
        : 0;
  }
}
