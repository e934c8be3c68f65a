package io.binnacle.benchmarks.commands;

/// The elapsed time and the CPU time of a command.
record CommandTime(double seconds, double cpuSeconds) {
  CommandTime plusCpuMillis(double millis) {
    return new CommandTime(seconds, cpuSeconds + millis / 1000);
  }
}
