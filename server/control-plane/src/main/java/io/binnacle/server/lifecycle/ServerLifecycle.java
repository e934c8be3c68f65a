package io.binnacle.server.lifecycle;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.threads.ThreadFailures;
import io.binnacle.threads.Uninterruptibly;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Whether a server is starting, ready or stopped, and the steps between these states. Thread-safe.
public final class ServerLifecycle {
  /// Operators know these messages by the name of the server's class.
  private static final Logger LOG = LoggerFactory.getLogger("io.binnacle.server.BinnacleServer");

  private static final Duration START_INTERRUPT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration FAILED_STOP_TIMEOUT = Duration.ofSeconds(10);

  /// More than the parts need together when each uses up its own grace period. The time for clients
  /// is extra.
  public static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

  private record Part(ShutdownStage stage, AutoCloseable closeable) {}

  private final Duration stopTimeout;
  private final Duration shutdownDelay;
  private final Duration longestDrain;
  private final List<Part> parts = new CopyOnWriteArrayList<>();

  /// Completed with true when the server is ready, with false when it is stopped before that.
  private final CompletableFuture<Boolean> ready = new CompletableFuture<>();

  /// Completed when the server has stopped: with true after [#stop], with false after a failure.
  private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();

  private volatile @Nullable Thread startThread;
  private volatile boolean hasStarted;
  private volatile boolean stopRequested;
  private volatile boolean isAbandoned;

  /// Present while the stop waits for clients.
  private volatile Optional<Deadline> drainEnd = Optional.empty();

  /// The reason of the fatal error that a plugin reported; null if there is none.
  private volatile @Nullable String failure;

  /// @param shutdownDelay how long a ready server goes on serving after [#stop]
  /// @param longestDrain how long its listener may take to close
  public ServerLifecycle(Duration shutdownDelay, Duration longestDrain) {
    this(STOP_TIMEOUT, shutdownDelay, longestDrain);
  }

  ServerLifecycle(Duration stopTimeout, Duration shutdownDelay, Duration longestDrain) {
    this.stopTimeout = stopTimeout;
    this.shutdownDelay = shutdownDelay;
    this.longestDrain = longestDrain;
  }

  /// Adds a part to close when the server stops. That can happen at any point of startup, so a part
  /// must be added as soon as it exists.
  public void closeAt(ShutdownStage stage, AutoCloseable part) {
    parts.add(new Part(stage, part));
  }

  @FunctionalInterface
  public interface FirstStep<T> {
    T run() throws SpiException;
  }

  @FunctionalInterface
  public interface LastStep {
    void run() throws SpiException, InterruptedException;
  }

  /// Runs the first step of the start on this thread, and returns its result.
  ///
  /// @throws StartException when it fails; all parts are stopped then
  public <T> T begin(FirstStep<T> step) throws StartException {
    try {
      return step.run();
    } catch (SpiException e) {
      stop();
      throw startFailure(e);
    } catch (RuntimeException e) {
      // Parts that kept running would keep the port in use and the process alive.
      stop();
      throw internalError(e);
    } catch (Error e) {
      stop();
      throw e;
    }
  }

  /// Runs the last step of the start on another thread. The server is ready when it returns.
  public void finishInBackground(LastStep step) {
    // Only on a virtual thread does the interrupt of a stop end a plugin's read from a socket.
    startThread = Thread.ofVirtual().name("start").start(() -> finish(step));
  }

  private void finish(LastStep step) {
    try {
      step.run();
      hasStarted = true;
      ready.complete(true);
    } catch (InterruptedException ended) {
      ready.complete(false);
    } catch (SpiException | RuntimeException e) {
      if (stopRequested) {
        // An interrupted start may fail with any exception. That is not an error.
        LOG.atInfo().addKeyValue("cause", e.getMessage()).log("stopped while starting");
        ready.complete(false);
      } else {
        String pluginFailure = failure;
        if (pluginFailure != null && e.getCause() instanceof InterruptedException) {
          // The start was interrupted because a plugin failed: report the failure of the plugin.
          ready.completeExceptionally(new StartException(ErrorKind.UNAVAILABLE, pluginFailure, e));
        } else {
          ready.completeExceptionally(e);
        }
      }
    } catch (Error e) {
      try {
        handleAsUncaught(e);
      } finally {
        ready.completeExceptionally(e);
      }
    }
  }

  /// Ends a process that the server has for itself: there may be no memory for an orderly stop.
  private static void handleAsUncaught(Error error) {
    Thread self = Thread.currentThread();
    self.getUncaughtExceptionHandler().uncaughtException(self, error);
  }

  /// Waits until the server is ready.
  ///
  /// @return false when it was stopped before
  /// @throws StartException when it cannot start; all its parts are stopped then
  public boolean awaitReady() throws StartException, InterruptedException {
    try {
      return ready.get();
    } catch (ExecutionException e) {
      stop();
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw cause instanceof SpiException reported ? startFailure(reported) : internalError(cause);
    }
  }

  private static StartException startFailure(SpiException cause) {
    return cause instanceof StartException reported ? reported : StartException.of(cause);
  }

  private static StartException internalError(Throwable cause) {
    LOG.atError().setCause(cause).log("the server did not start");
    return new StartException(ErrorKind.INTERNAL, "internal error: " + cause, cause);
  }

  /// Whether the last step of the start has succeeded.
  public boolean hasStarted() {
    return hasStarted;
  }

  /// Whether [#stop] was called.
  public boolean isStopRequested() {
    return stopRequested;
  }

  /// Whether the stop is waiting for clients, and is still within the time for that.
  public boolean isDraining() {
    return drainEnd.filter(end -> !end.passed()).isPresent();
  }

  /// Stops the server because a plugin has reported a fatal error. Returns at once.
  public void fail(String reason, Throwable cause) {
    for (Throwable each = cause; each != null; each = each.getCause()) {
      if (each instanceof Error error) {
        handleAsUncaught(error);
        break;
      }
    }
    if (failure == null) {
      failure = reason; // Later failures follow from the first one.
    }
    LOG.atError()
        .setCause(cause)
        .addKeyValue("reason", reason)
        .log("plugin reported a fatal error; shutting down");
    // Not on the plugin's own thread, since closing the plugin may wait for that thread.
    Thread.ofPlatform()
        .daemon()
        .name("stop-after-failure")
        .start(() -> stop(/* requested= */ false));
    // The failed plugin may never finish closing.
    ready.completeOnTimeout(false, FAILED_STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    stopped.completeOnTimeout(false, FAILED_STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  /// Waits until the server has stopped.
  ///
  /// @return true after [#stop], false after a failure
  public boolean awaitStop() throws InterruptedException {
    try {
      return stopped.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Returns the reason of the fatal error that has stopped the server.
  public Optional<String> failure() {
    return Optional.ofNullable(failure);
  }

  /// Ends the start if it is under way, and closes all parts.
  ///
  /// @return false if they are not closed in time; a thread dump is logged then
  public boolean stop() {
    stopRequested = true;
    if (isAbandoned) {
      return false;
    }
    Executor ownThread = task -> Thread.ofPlatform().daemon().name("stop").start(task);
    Future<?> closing = CompletableFuture.runAsync(() -> stop(/* requested= */ true), ownThread);
    StopTimeout timeout = new StopTimeout(stopTimeout, this::isDraining);
    if (Uninterruptibly.await(() -> timeout.await(deadline -> endsBy(deadline, closing)))) {
      return true;
    }
    isAbandoned = true;
    ThreadDump.log("a component of the server did not stop in time");
    ready.complete(false);
    stopped.complete(false);
    return false;
  }

  private static boolean endsBy(Deadline deadline, Future<?> closing) throws InterruptedException {
    try {
      closing.get(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS);
      return true;
    } catch (ExecutionException e) {
      throw ThreadFailures.rethrow(e.getCause() == null ? e : e.getCause());
    } catch (TimeoutException e) {
      return false;
    }
  }

  private void stop(boolean requested) {
    Thread start = startThread;
    if (start != null) {
      start.interrupt();
      try {
        start.join(START_INTERRUPT_TIMEOUT);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    stopParts(requested);
  }

  private synchronized void stopParts(boolean requested) {
    if (stopped.isDone()) {
      return;
    }
    for (ShutdownStage stage : ShutdownStage.values()) {
      switch (stage) {
        case BEFORE_DELAY -> {
          if (requested && hasStarted && shutdownDelay.isPositive()) {
            drain(shutdownDelay, this::delay);
          }
        }
        case LISTENER -> drain(longestDrain, () -> closeStage(stage));
        case LEADERSHIP -> {
          if (requested && hasStarted) {
            closeStage(stage);
          }
        }
        default -> closeStage(stage);
      }
    }
    ready.complete(false);
    stopped.complete(requested);
  }

  private void drain(Duration limit, Runnable step) {
    drainEnd = Optional.of(Deadline.after(limit));
    step.run();
    drainEnd = Optional.empty();
  }

  private void delay() {
    LOG.atInfo()
        .addKeyValue("seconds", shutdownDelay.toSeconds())
        .log("shutting down after a delay; /readyz fails, but requests are still served");
    closeStage(ShutdownStage.BEFORE_DELAY);
    try {
      Thread.sleep(shutdownDelay);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void closeStage(ShutdownStage stage) {
    List.copyOf(parts).reversed().stream()
        .filter(part -> part.stage() == stage)
        .forEach(part -> close(part.closeable()));
  }

  /// Closes a part of the server. A failure is logged, so that the other parts are closed too.
  private static void close(AutoCloseable part) {
    try {
      part.close();
    } catch (Exception | Error e) {
      LOG.atWarn().setCause(e).log("a component of the server did not stop cleanly");
    }
  }
}
