package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.DoubleSupplier;

/// Runs clients that each send their next request when the previous one is answered, and measures
/// the server's CPU time per request in several slices of time.
///
/// @param cpuMillis the CPU time that the server has used so far
/// @param pause runs after the warm-up and after each slice, while no client does. What the server
///   does meanwhile, such as collecting garbage, counts for that slice
record ClosedLoop(DoubleSupplier cpuMillis, Timing timing, Runnable pause) {

  /// How long an operation is measured.
  ///
  /// @param warmUpSeconds how long it runs before it is measured
  /// @param sliceSeconds the duration of each slice of time, which gives one sample
  /// @param slices the number of slices
  record Timing(int warmUpSeconds, int sliceSeconds, int slices) {
    static Timing of(Flags flags) {
      return new Timing(
          flags.positive("--warm-up", 12),
          flags.positive("--slice", 2),
          flags.positive("--slices", 5));
    }
  }

  /// Operations that take about the same time whenever they run.
  interface Slice {
    /// @return the number of operations
    long run() throws InterruptedException;
  }

  /// @param work one operation of the client with the given number
  Samples runClients(int clients, Workers.Task work) throws InterruptedException {
    runFor(timing.warmUpSeconds(), clients, work);
    return measure(timing.slices(), () -> runFor(timing.sliceSeconds(), clients, work));
  }

  /// Measures a slice several times, after a warm-up that the caller has made.
  Samples measure(int times, Slice slice) throws InterruptedException {
    pause.run();
    List<Double> samples = new ArrayList<>();
    for (int i = 0; i < times; i++) {
      double cpu = cpuMillis.getAsDouble();
      long operations = slice.run();
      pause.run();
      samples.add((cpuMillis.getAsDouble() - cpu) / operations);
    }
    // So that the last sample of a server that takes turns with this one ends as the others did.
    pause.run();
    return new Samples(samples);
  }

  /// Returns the number of operations, of which each client does at least one.
  private static long runFor(int seconds, int clients, Workers.Task work)
      throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    LongAdder completed = new LongAdder();
    Workers.run(
        Thread.ofPlatform().name("client-", 0),
        clients,
        client -> {
          do {
            work.run(client);
            completed.increment();
          } while (System.nanoTime() - end < 0);
        });
    return completed.sum();
  }
}
