package io.binnacle.dashboard.server;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.lang.management.RuntimeMXBean;
import java.time.Instant;

/// The CPU time and memory of the server's process.
record ProcessUsage(
    Instant started,
    double uptimeSeconds,
    double cpuSeconds,
    int processors,
    long heapBytes,
    long heapLimitBytes) {

  static ProcessUsage read() {
    RuntimeMXBean runtime = ManagementFactory.getRuntimeMXBean();
    MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
    return new ProcessUsage(
        Instant.ofEpochMilli(runtime.getStartTime()),
        runtime.getUptime() / 1e3,
        cpuNanos() / 1e9,
        Runtime.getRuntime().availableProcessors(),
        heap.getUsed(),
        heap.getMax());
  }

  private static long cpuNanos() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
        ? system.getProcessCpuTime()
        : 0;
  }
}
