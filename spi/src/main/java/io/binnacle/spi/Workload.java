package io.binnacle.spi;

/// Tells a plugin for whom its threads work. The server lets the requests of clients run before the
/// work of controllers, and a store can do the same:
///
/// ```java
/// (context.workload().isBackground() ? laterWrites : nextWrites).add(write);
/// ```
///
/// Thread-safe, and never blocks. The default methods describe a process without controllers.
public interface Workload {
  /// For tests, and for code that runs without a server.
  Workload NONE = new Workload() {};

  /// Returns whether the current thread works for a controller of this process.
  default boolean isBackground() {
    return false;
  }

  /// Returns how many threads of controllers are about to write, but wait because the CPU is
  /// saturated. A store that batches writes can wait for them.
  default int waitingWriters() {
    return 0;
  }

  /// Returns a task that continues the current request or reconciliation on another thread, with
  /// its priority, its [memory][MemoryAccounting], its trace and the fence of a controller's
  /// writes.
  default Runnable inCurrentRequest(Runnable task) {
    return task;
  }
}
