package io.binnacle.kernel.metrics;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/// The metrics about the process that all Prometheus client libraries export: CPU, memory, file
/// descriptors.
final class ProcessMetrics {
  private static final Path STATUS = Path.of("/proc/self/status");

  private ProcessMetrics() {}

  static void register(MetricRegistry registry) {
    registerStartTime(registry);
    if (ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system) {
      registry.counterFrom(
          "process_cpu_seconds_total",
          "Total user and system CPU time spent in seconds.",
          () -> system.getProcessCpuTime() / 1e9);
    }
    if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system) {
      registry.gaugeFrom(
          "process_open_fds",
          "Number of open file descriptors.",
          system::getOpenFileDescriptorCount);
      registry.gaugeFrom(
          "process_max_fds",
          "Maximum number of open file descriptors.",
          system::getMaxFileDescriptorCount);
    }
    registerMemory(
        registry, "process_resident_memory_bytes", "Resident memory size in bytes.", "VmRSS:");
    registerMemory(
        registry, "process_virtual_memory_bytes", "Virtual memory size in bytes.", "VmSize:");
  }

  static void registerStartTime(MetricRegistry registry) {
    double started = ManagementFactory.getRuntimeMXBean().getStartTime() / 1e3;
    registry.gaugeFrom(
        "process_start_time_seconds",
        "Start time of the process since unix epoch in seconds.",
        () -> started);
  }

  /// Registers a metric from `/proc`, which only Linux has; elsewhere it has no value.
  private static void registerMemory(
      MetricRegistry registry, String name, String help, String line) {
    registry.gaugesFrom(name, help, series -> readBytes(line).ifPresent(series::call));
  }

  private static OptionalLong readBytes(String line) {
    try {
      return Files.readAllLines(STATUS).stream()
          .filter(text -> text.startsWith(line))
          .map(text -> text.substring(line.length()).strip().split(" ", -1)[0])
          .mapToLong(kilobytes -> Long.parseLong(kilobytes) * 1024)
          .findFirst();
    } catch (IOException notLinux) {
      return OptionalLong.empty();
    }
  }
}
