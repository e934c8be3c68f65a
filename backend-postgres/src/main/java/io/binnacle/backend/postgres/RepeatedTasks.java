package io.binnacle.backend.postgres;

import io.binnacle.spi.SpiException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Repeats tasks, each on a thread of its own, until it is closed. Thread-safe.
final class RepeatedTasks implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RepeatedTasks.class);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);

  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private volatile boolean closed;

  @FunctionalInterface
  interface Task {
    void run() throws SpiException;
  }

  /// @param what what the task does, for the log
  /// @param pause the time before each run
  void repeat(String what, Duration pause, Task task) {
    threads.add(Thread.ofVirtual().name("postgres: " + what).start(() -> run(what, pause, task)));
  }

  private void run(String what, Duration pause, Task task) {
    boolean hasFailed = false;
    while (!closed) {
      try {
        Thread.sleep(pause);
        task.run();
        hasFailed = false;
      } catch (InterruptedException e) {
        return;
      } catch (SpiException | RuntimeException e) {
        if (!hasFailed && !closed) {
          LOG.atWarn()
              .addKeyValue("task", what)
              .addKeyValue("cause", e.toString())
              .log(
                  "a background task of the store failed; retrying; check that PostgreSQL is reachable");
        }
        hasFailed = true;
      }
    }
  }

  @Override
  public void close() {
    closed = true;
    // The interrupt of a virtual thread also closes the socket that it reads.
    threads.forEach(Thread::interrupt);
    try {
      for (Thread thread : threads) {
        thread.join(STOP_TIMEOUT);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
