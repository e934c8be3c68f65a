package io.binnacle.benchmarks.load;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Measures the CPU time and memory of another process.
public final class ProcessUsage {
  /// The last line of a class histogram, with the numbers of objects and bytes.
  private static final Pattern TOTAL = Pattern.compile("(?m)^Total +\\d+ +(\\d+)$");

  @SuppressWarnings("restricted")
  private static final MethodHandle CLOCK_GETTIME =
      Linker.nativeLinker()
          .downcallHandle(
              Linker.nativeLinker().defaultLookup().findOrThrow("clock_gettime"),
              FunctionDescriptor.of(
                  ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.ADDRESS),
              Linker.Option.critical(/* allowHeapAccess= */ true));

  private ProcessUsage() {}

  /// Returns the user and system CPU time of a process since its start, in milliseconds.
  public static double cpuMillis(Process process) {
    return cpuMillis(process.toHandle());
  }

  public static double cpuMillis(ProcessHandle process) {
    // Linux derives the ID of a process's CPU clock from its PID. /proc counts only in steps of 10
    // ms.
    int clock = (~(int) process.pid() << 3) | 2;
    long[] time = new long[2];
    int result;
    try {
      result = (int) CLOCK_GETTIME.invokeExact(clock, MemorySegment.ofArray(time));
    } catch (Throwable e) {
      throw new IllegalStateException("cannot call clock_gettime", e);
    }
    if (result != 0) {
      throw new IllegalStateException("the server has ended");
    }
    return time[0] * 1e3 + time[1] / 1e6;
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
    // The histogram collects and counts in one pause. A second command would also count the
    // garbage that a busy server has created since the collection.
    String histogram = jcmd(process, "GC.class_histogram");
    Matcher total = TOTAL.matcher(histogram);
    if (!total.find()) {
      throw new IOException("jcmd reports no heap usage: " + histogram);
    }
    return Long.parseLong(total.group(1)) / (1024.0 * 1024);
  }

  private static String jcmd(Process process, String command) throws IOException {
    Process jcmd =
        new ProcessBuilder(ServerProcess.tool("jcmd"), Long.toString(process.pid()), command)
            .redirectErrorStream(true)
            .start();
    return new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
