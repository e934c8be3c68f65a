package io.binnacle.cli.command.server;

import io.binnacle.process.EmergencyExit;
import io.binnacle.process.ExitStatus;
import io.binnacle.process.LauncherMonitor;
import io.binnacle.server.BinnacleServer;
import io.binnacle.server.lifecycle.StopTimeout;
import io.binnacle.server.lifecycle.ThreadDump;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Shuts the server down, with exit status 0, on SIGTERM or SIGINT, or when the launcher that
/// started this process dies.
///
/// The JVM's exit status after a signal would be 143, so the shutdown hook ends the process itself.
final class Shutdown implements AutoCloseable {
  private static final long LIMIT_SECONDS = 10;

  private final CountDownLatch signaled = new CountDownLatch(1);
  private final CountDownLatch stopped = new CountDownLatch(1);

  private volatile Optional<BinnacleServer> server = Optional.empty();

  private Shutdown() {}

  static Shutdown onSignal() {
    Shutdown shutdown = new Shutdown();
    Runtime.getRuntime().addShutdownHook(new Thread(shutdown::runHook, "shutdown"));
    LauncherMonitor.start();
    return shutdown;
  }

  /// Sets the server to stop, in place of a stopped one. After an earlier signal it stops at once.
  void setServer(BinnacleServer started) {
    server = Optional.of(started);
    if (isSignaled()) {
      stopServer();
    }
  }

  boolean isSignaled() {
    return signaled.getCount() == 0;
  }

  private void stopServer() {
    server.ifPresent(
        started -> Thread.ofPlatform().daemon().name("shutdown-action").start(started::close));
  }

  /// Waits for a signal, for work that comes before the server.
  ///
  /// @return false if there was none in that time
  boolean awaitSignal(Duration timeout) throws InterruptedException {
    return signaled.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  /// Reports that the server has stopped and its files are closed, so that the process may end.
  @Override
  public void close() {
    stopped.countDown();
  }

  /// Runs as shutdown hook: after a signal, or when the command has finished.
  private void runHook() {
    if (stopped.getCount() == 0) {
      return;
    }
    try {
      signaled.countDown();
      stopServer();
      StopTimeout timeout =
          new StopTimeout(
              Duration.ofSeconds(LIMIT_SECONDS),
              () -> server.filter(BinnacleServer::isDraining).isPresent());
      if (timeout.await(
          deadline -> stopped.await(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS))) {
        Runtime.getRuntime().halt(ExitStatus.CLEAN);
      }
      ThreadDump.log("the server did not stop in time");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      EmergencyExit.end(
          "the server did not stop within " + LIMIT_SECONDS + " s; see the thread dump in its log");
    }
  }
}
