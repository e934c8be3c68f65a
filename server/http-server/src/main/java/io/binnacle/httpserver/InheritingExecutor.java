package io.binnacle.httpserver;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Runs each task on a new thread that has the inheritable thread-local values of the executor's
/// creator, whichever thread submits the task. These values select the log of a server among those
/// in the process, and the shared selectors that submit tasks belong to no server. Thread-safe.
///
/// A thread inherits from the thread that constructs it. So one thread is always constructed in
/// advance, and it constructs its successor before it runs a task.
final class InheritingExecutor implements Executor {
  private final ThreadFactory threads;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

  /// Null from the start of that thread until it has constructed its successor.
  private final AtomicReference<@Nullable Thread> spare = new AtomicReference<>();

  InheritingExecutor(ThreadFactory threads) {
    this.threads = threads;
    spare.set(threads.newThread(this::runTasks));
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    Thread thread = spare.getAndSet(null);
    if (thread != null) {
      thread.start();
    }
  }

  private void runTasks() {
    // First, so that every task that found no spare thread is in the queue by now.
    spare.set(threads.newThread(this::runTasks));
    Runnable own = tasks.poll();
    for (Runnable other = tasks.poll(); other != null; other = tasks.poll()) {
      threads.newThread(other).start();
    }
    if (own != null) {
      own.run();
    }
  }
}
