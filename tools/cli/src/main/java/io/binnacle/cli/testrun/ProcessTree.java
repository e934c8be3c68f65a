package io.binnacle.cli.testrun;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// A process and the descendants that it was seen to have. They are remembered because a process
/// stops being a descendant when its parent ends: `go test` leaves its test programs behind after
/// SIGTERM. Thread-safe.
public final class ProcessTree {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(5);

  private final Set<ProcessHandle> known = new LinkedHashSet<>();

  public ProcessTree(ProcessHandle root) {
    known.add(root);
  }

  /// Terminates a process when its owner exits. Nobody would be left to kill one that ignores
  /// SIGTERM.
  public static void terminateAfter(ProcessHandle owner, ProcessHandle process) {
    var _ =
        owner
            .onExit()
            .thenRun(process::destroy)
            .thenRunAsync(
                process::destroyForcibly,
                CompletableFuture.delayedExecutor(GRACE_PERIOD.toMillis(), TimeUnit.MILLISECONDS));
  }

  /// Looks for new descendants and returns the processes that are running.
  synchronized List<ProcessHandle> refresh() {
    known.removeIf(process -> !process.isAlive());
    List<ProcessHandle> roots =
        known.stream()
            .filter(process -> process.parent().filter(known::contains).isEmpty())
            .toList();
    roots.forEach(root -> root.descendants().forEach(known::add));
    return List.copyOf(known);
  }

  /// Sends SIGTERM to all processes, and SIGKILL to those that outlast a grace period.
  void terminate() throws InterruptedException {
    List<ProcessHandle> running = refresh();
    running.forEach(ProcessHandle::destroy);
    awaitExit(running);
    refresh().forEach(ProcessHandle::destroyForcibly);
  }

  /// Sends SIGKILL to all processes, and waits until they have ended.
  public void kill() throws InterruptedException {
    List<ProcessHandle> running = refresh();
    running.forEach(ProcessHandle::destroyForcibly);
    awaitExit(running);
  }

  private static void awaitExit(List<ProcessHandle> running) throws InterruptedException {
    long deadline = System.nanoTime() + GRACE_PERIOD.toNanos();
    while (running.stream().anyMatch(ProcessTree::isRunning) && System.nanoTime() - deadline < 0) {
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /// A zombie counts as alive but has no command. In a container, nothing may ever reap it.
  private static boolean isRunning(ProcessHandle process) {
    return process.isAlive() && process.info().command().isPresent();
  }
}
