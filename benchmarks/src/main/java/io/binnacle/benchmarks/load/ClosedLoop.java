package io.binnacle.benchmarks.load;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/// Runs clients that each send their next request when the previous one is answered, and measures
/// the server's processor time per request in several slices of time.
final class ClosedLoop {
  private final DoubleSupplier cpuMillis;
  private final Timing timing;

  /// @param cpuMillis the processor time that the server has used so far
  ClosedLoop(DoubleSupplier cpuMillis, Timing timing) {
    this.cpuMillis = cpuMillis;
    this.timing = timing;
  }

  /// How long an operation is measured.
  ///
  /// @param warmUpSeconds how long it runs before it is measured
  /// @param sliceSeconds the duration of each slice of time, which gives one sample
  /// @param slices the number of slices
  record Timing(int warmUpSeconds, int sliceSeconds, int slices) {}

  /// One operation of the client with the given number.
  interface Work {
    void run(int client);
  }

  Samples runClients(int clients, Work work) throws InterruptedException {
    LongAdder completed = new LongAdder();
    AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();
    List<Thread> threads = new ArrayList<>();
    AtomicBoolean stop = new AtomicBoolean();
    for (int i = 0; i < clients; i++) {
      int client = i;
      threads.add(
          Thread.ofPlatform()
              .name("client-" + i)
              .start(
                  () -> {
                    try {
                      while (!stop.get()) {
                        work.run(client);
                        completed.increment();
                      }
                    } catch (RuntimeException e) {
                      failure.compareAndSet(null, e);
                    }
                  }));
    }
    try {
      TimeUnit.SECONDS.sleep(timing.warmUpSeconds());
      return measure(completed, failure);
    } finally {
      stop.set(true);
      for (Thread thread : threads) {
        thread.join();
      }
    }
  }

  private Samples measure(LongAdder completed, AtomicReference<@Nullable RuntimeException> failure)
      throws InterruptedException {
    List<Double> samples = new ArrayList<>();
    long first = completed.sum();
    long began = System.nanoTime();
    for (int i = 0; i < timing.slices(); i++) {
      double cpu = cpuMillis.getAsDouble();
      long count = completed.sum();
      do {
        // A slice without an operation is extended: it would cause a division by zero.
        TimeUnit.SECONDS.sleep(timing.sliceSeconds());
        RuntimeException failed = failure.get();
        if (failed != null) {
          throw failed;
        }
      } while (completed.sum() == count);
      samples.add((cpuMillis.getAsDouble() - cpu) / (completed.sum() - count));
    }
    double seconds = (System.nanoTime() - began) / 1e9;
    return new Samples(samples, (completed.sum() - first) / seconds);
  }
}
