package io.binnacle.aggregation;

import io.binnacle.kernel.time.TaskScope;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;

/// Repeats a task for each APIService whose API another server serves, on a thread of its own, so
/// that a server that hangs does not delay the tasks of others.
final class ApiServiceTasks {
  /// How often to look for APIServices without a task.
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private static final Duration FOREVER = Duration.ofDays(365);

  private final ApiServiceInformer apiServices;
  private final TaskScope threads;

  /// The names of the APIServices for which a task is running.
  private final Set<String> inProgress = ConcurrentHashMap.newKeySet();

  /// The task for one APIService. Confined to one thread.
  @FunctionalInterface
  interface Task {
    /// Runs once.
    ///
    /// @return how long to wait before the next run, unless the APIService changes
    Duration run(RemoteApiService apiService) throws InterruptedException;
  }

  /// Makes the task for an APIService.
  @FunctionalInterface
  interface TaskFactory {
    /// @param starter starts further tasks, which end with the others
    Task create(TaskScope.TaskStarter starter);
  }

  ApiServiceTasks(ApiServiceInformer apiServices, TaskScope threads) {
    this.apiServices = apiServices;
    this.threads = threads;
  }

  /// Runs until interrupted.
  void run(TaskFactory tasks) throws InterruptedException {
    threads.run(
        starter -> {
          long seen = -1;
          while (true) {
            for (RemoteApiService apiService : apiServices.remote().values()) {
              String name = apiService.name();
              if (inProgress.add(name)) {
                Task task = tasks.create(starter);
                starter.start(() -> repeat(name, task));
              }
            }
            // Checks regularly, since the task of a deleted APIService may be just ending when that
            // APIService is created again.
            boolean needsNoTask = apiServices.remote().isEmpty();
            seen = apiServices.awaitChange(seen, needsNoTask ? FOREVER : POLL_INTERVAL);
          }
        });
  }

  /// Repeats the task until the APIService is gone.
  private void repeat(String name, Task task) {
    try {
      Optional<RemoteApiService> current = apiServices.findRemote(name);
      while (current.isPresent()) {
        Duration pause = task.run(current.get());
        current = awaitNextRun(current.get(), pause);
      }
    } catch (InterruptedException | RejectedExecutionException ended) {
      // When the scope ends it also rejects the threads that a task starts.
      Thread.currentThread().interrupt();
    } finally {
      inProgress.remove(name);
    }
  }

  /// Waits until the time has passed or the APIService has changed.
  private Optional<RemoteApiService> awaitNextRun(RemoteApiService last, Duration pause)
      throws InterruptedException {
    long end = System.nanoTime() + pause.toNanos();
    long seen = -1;
    while (true) {
      Optional<RemoteApiService> current = apiServices.findRemote(last.name());
      Duration remaining = Duration.ofNanos(end - System.nanoTime());
      if (!remaining.isPositive() || !current.equals(Optional.of(last))) {
        return current;
      }
      seen = apiServices.awaitChange(seen, remaining);
    }
  }
}
