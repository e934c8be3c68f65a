package io.binnacle.benchmarks.commands;

/// The elapsed time and the CPU time of a command.
record Cost(double seconds, double cpuSeconds) {
  Cost plusCpuMillis(double millis) {
    return new Cost(seconds, cpuSeconds + millis / 1000);
  }
}
