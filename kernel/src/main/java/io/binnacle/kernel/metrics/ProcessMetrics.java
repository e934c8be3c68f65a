package io.binnacle.kernel.metrics;

import static io.binnacle.kernel.metrics.MetricTable.KERNEL;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The metrics about the JVM and the process: CPU, memory, file descriptors. All servers of the
/// process share them, so that a garbage collection has one listener. Thread-safe.
final class ProcessMetrics {
  private static final Path STATUS = Path.of("/proc/self/status");

  /// Guarded by the class, like `current`.
  private static final Set<Use> USES = new HashSet<>();

  private static @Nullable ProcessMetrics current;

  private final MetricRegistry metrics = new MetricRegistry();
  private final GarbageCollectionMetrics garbageCollections = new GarbageCollectionMetrics(metrics);

  /// One server's use of the metrics. Closing the last one removes the listener from the JVM.
  final class Use {
    void writeTo(ByteArrayOutputStream out) {
      metrics.writeTo(out);
    }

    void close() {
      release(this);
    }
  }

  private ProcessMetrics() {
    JvmMemoryMetrics.register(metrics);
    register(metrics);
  }

  static synchronized Use use() {
    if (current == null) {
      current = new ProcessMetrics();
    }
    Use use = current.new Use();
    USES.add(use);
    return use;
  }

  private static synchronized void release(Use use) {
    if (USES.remove(use) && USES.isEmpty() && current != null) {
      current.garbageCollections.close();
      current = null;
    }
  }

  private static void register(MetricRegistry registry) {
    registerStartTime(registry);
    if (ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system) {
      registry.counterFrom(
          KERNEL.get("process_cpu_seconds_total"), () -> system.getProcessCpuTime() / 1e9);
      registry.counterFrom(KERNEL.get("process_cpu_time_ns_total"), system::getProcessCpuTime);
      registry.gaugeFrom(KERNEL.get("process_cpu_usage"), system::getProcessCpuLoad);
      registry.gaugeFrom(KERNEL.get("system_cpu_count"), system::getAvailableProcessors);
      registry.gaugeFrom(KERNEL.get("system_cpu_usage"), system::getCpuLoad);
      registry.gaugeFrom(KERNEL.get("system_load_average_1m"), system::getSystemLoadAverage);
    }
    if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system) {
      registry.gaugeFrom(KERNEL.get("process_open_fds"), system::getOpenFileDescriptorCount);
      registry.gaugeFrom(KERNEL.get("process_max_fds"), system::getMaxFileDescriptorCount);
    }
    registerMemory(registry, "process_resident_memory_bytes", "VmRSS:");
    registerMemory(registry, "process_virtual_memory_bytes", "VmSize:");
  }

  static void registerStartTime(MetricRegistry registry) {
    double started = ManagementFactory.getRuntimeMXBean().getStartTime() / 1e3;
    registry.gaugeFrom(KERNEL.get("process_start_time_seconds"), () -> started);
  }

  /// Registers a metric from `/proc`, which only Linux has; elsewhere it has no value.
  private static void registerMemory(MetricRegistry registry, String name, String line) {
    registry.gaugesFrom(KERNEL.get(name), series -> readBytes(line).ifPresent(series::call));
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
