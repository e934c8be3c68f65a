package io.binnacle.benchmarks.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads the processor time of a process from Linux.
final class ProcessorTime {
  /// Linux reports processor time in hundredths of a second on every platform that Java runs on.
  private static final double MILLIS_PER_TICK = 10;

  private ProcessorTime() {}

  /// Returns the processor time that a process has used since its start, in user and in kernel
  /// mode, in milliseconds.
  static double millis(Process process) {
    String stat;
    try {
      stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
    } catch (IOException e) {
      throw new IllegalStateException("the server has ended", e);
    }
    // The second field is the command in parentheses, which may contain spaces. So the split begins
    // at the third field, and `utime` and `stime`, the fields 14 and 15, are at 11 and 12.
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) * MILLIS_PER_TICK;
  }
}
