package io.binnacle.kernel.time;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/// Runs the server's background tasks, each on a thread that ends with the server. Confined to the
/// thread that starts and stops the server.
public final class BackgroundTasks implements AutoCloseable {
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(3);

  private final Deque<Thread> threads = new ArrayDeque<>();

  /// A task that runs until it is interrupted.
  @FunctionalInterface
  public interface Task {
    void run() throws InterruptedException;
  }

  /// @return the thread, which the caller must not interrupt
  public Thread start(String name, Task task) {
    return start(name, task, ServerTime.system());
  }

  /// @param time the server's time, which counts the task as work until the task waits
  /// @return the thread, which the caller must not interrupt
  public Thread start(String name, Task task, ServerTime time) {
    Thread thread =
        Thread.ofVirtual()
            .name(name)
            .start(
                time.asWork(
                    () -> {
                      try {
                        task.run();
                      } catch (InterruptedException closed) {
                        Thread.currentThread().interrupt();
                      }
                    }));
    threads.push(thread);
    return thread;
  }

  /// Interrupts all tasks, and waits a few seconds for them to end.
  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
    long end = System.nanoTime() + STOP_TIMEOUT.toNanos();
    try {
      while (!threads.isEmpty()) {
        threads.pop().join(Duration.ofNanos(Math.max(1, end - System.nanoTime())));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
