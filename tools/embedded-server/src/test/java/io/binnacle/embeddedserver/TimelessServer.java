package io.binnacle.embeddedserver;

import io.binnacle.embedded.HttpCall;
import io.binnacle.embedded.HttpReply;
import io.binnacle.kernel.request.RequestInterceptor;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.kernel.time.ServerTime.StoreProgress;
import io.binnacle.kernel.time.ServerTime.Work;
import io.binnacle.process.JarLocation;
import io.binnacle.server.BinnacleServer;
import io.binnacle.server.options.ServerEnvironment;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;

/// A server in this JVM whose ticker stops when it is ready. Its answers do not depend on the speed
/// of the machine: rate limits get no new tokens, and plugins never run out of time.
public final class TimelessServer implements AutoCloseable {
  private final EmbeddedSettings settings;
  private final BinnacleServer server;
  private final RequestSender requests;

  /// @param flags as for an embedded control plane
  public TimelessServer(List<String> flags) throws Exception {
    StoppableTime time = new StoppableTime();
    settings = EmbeddedSettings.of(flags, JarLocation.folder(), MemoryDirectory.create());
    server =
        BinnacleServer.start(
            settings.options(),
            settings.plugins(),
            new ServerEnvironment(
                time,
                RequestInterceptor.NONE,
                UnaryOperator.identity(),
                UnaryOperator.identity(),
                /* listensAtStart= */ false,
                /* finalizesObjects= */ true,
                /* isCopy= */ false,
                /* issuerClock= */ Optional.empty()));
    requests = new RequestSender(server);
    time.stop();
  }

  /// Sends a request as the administrator.
  public HttpReply send(HttpCall call) {
    return requests.send(call);
  }

  @Override
  public void close() {
    requests.close();
    server.close();
    settings.close();
  }

  private static final class StoppableTime implements ServerTime {
    private final ServerTime system = ServerTime.system();
    private volatile OptionalLong stoppedAt = OptionalLong.empty();

    void stop() {
      stoppedAt = OptionalLong.of(system.nanoTime());
    }

    @Override
    public long nanoTime() {
      return stoppedAt.orElseGet(system::nanoTime);
    }

    @Override
    public Clock clock() {
      return system.clock();
    }

    @Override
    public Runnable schedule(Duration delay, Runnable action) {
      return system.schedule(delay, action);
    }

    @Override
    public Condition idleCondition(ReentrantLock lock) {
      return system.idleCondition(lock);
    }

    @Override
    public void pause(Duration longest) throws InterruptedException {
      system.pause(longest);
    }

    @Override
    public void rest(Duration duration) throws InterruptedException {
      system.rest(duration);
    }

    @Override
    public void delay(Duration duration) throws InterruptedException {
      system.delay(duration);
    }

    @Override
    public void join(Thread thread) throws InterruptedException {
      system.join(thread);
    }

    @Override
    public Work beginWork() {
      return system.beginWork();
    }

    @Override
    public Runnable asWork(Runnable task) {
      return system.asWork(task);
    }

    @Override
    public Runnable follow(StoreProgress store) {
      return system.follow(store);
    }
  }
}
