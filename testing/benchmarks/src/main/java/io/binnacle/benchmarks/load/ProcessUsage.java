package io.binnacle.benchmarks.load;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Measures the CPU time and memory of another process.
final class ProcessUsage {
  /// Matches once for G1, and once for each generation of the serial collector.
  private static final Pattern USED = Pattern.compile(", used (\\d+)K");

  private ProcessUsage() {}

  /// Returns the user and system CPU time of a process since its start, in milliseconds.
  static double cpuMillis(Process process) {
    Optional<Duration> used = process.info().totalCpuDuration();
    return (double)
        used.orElseThrow(() -> new IllegalStateException("the server has ended")).toMillis();
  }

  /// Returns the memory that a process has in use, in MiB, as Linux reports it.
  static double residentMebibytes(Process process) throws IOException {
    Path status = Path.of("/proc", Long.toString(process.pid()), "status");
    try (Stream<String> lines = Files.lines(status)) {
      String line = lines.filter(found -> found.startsWith("VmRSS:")).findFirst().orElseThrow();
      return Long.parseLong(line.replaceAll("[^0-9]", "")) / 1024.0;
    }
  }

  /// Returns the heap that a JVM has in use right after a full collection, in MiB.
  static double heapAfterCollection(Process process) throws IOException {
    jcmd(process, "GC.run");
    String info = jcmd(process, "GC.heap_info");
    long kibibytes =
        USED.matcher(info).results().mapToLong(used -> Long.parseLong(used.group(1))).sum();
    if (kibibytes == 0) {
      throw new IOException("jcmd reports no heap usage: " + info);
    }
    return kibibytes / 1024.0;
  }

  private static String jcmd(Process process, String command) throws IOException {
    Process jcmd =
        new ProcessBuilder(ServerProcess.tool("jcmd"), Long.toString(process.pid()), command)
            .redirectErrorStream(true)
            .start();
    return new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
