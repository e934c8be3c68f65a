package io.binnacle.controllermanager.time;

/// Runs tasks on threads of their own, all of which end before [#run] returns.
@FunctionalInterface
public interface TaskScope {
  /// Starts tasks that end with the scope.
  @FunctionalInterface
  interface TaskStarter {
    /// Starts a task on a thread of its own.
    void start(Runnable task);
  }

  /// Work that starts tasks, which run in parallel.
  @FunctionalInterface
  interface Work {
    void run(TaskStarter starter) throws InterruptedException;
  }

  /// Runs the work, and returns when it and all its tasks have ended. When the work is interrupted,
  /// the tasks are too.
  void run(Work work) throws InterruptedException;
}
