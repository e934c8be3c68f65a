package io.binnacle.controllermanager.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.time.ServerTime;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HeartbeatPauseTest {
  private static final Duration INTERVAL = Duration.ofHours(1);

  /// Stands for the system's time, so that the test need not wait.
  private final ControlledTime system = new ControlledTime(Duration.ZERO);

  private final ControlledTime time = new ControlledTime(Duration.ZERO, system);
  private final AtomicInteger heartbeats = new AtomicInteger();
  private final AtomicInteger polls = new AtomicInteger();
  private volatile Runnable cancelHeartbeat = () -> {};
  private volatile Runnable cancelPoll = () -> {};

  @BeforeEach
  void start() {
    beat();
    poll();
    heartbeats.set(0);
    polls.set(0);
  }

  @AfterEach
  void stop() {
    cancelHeartbeat.run();
    cancelPoll.run();
  }

  private void beat() {
    heartbeats.incrementAndGet();
    cancelHeartbeat = time.schedulePeriodic(INTERVAL, this::beat);
  }

  private void poll() {
    polls.incrementAndGet();
    cancelPoll = time.schedulePoll(INTERVAL, this::poll);
  }

  private void letPass(int intervals) {
    system.advance(INTERVAL.multipliedBy(intervals).plus(INTERVAL.dividedBy(2)));
  }

  @Test
  void aServerNeverStandsByUnlessItIsAllowedTo() {
    letPass(5);
    assertThat(heartbeats).hasValue(5);
    assertThat(polls).hasValue(5);
  }

  @Test
  void heartbeatsAndPollsWaitForTheNextUseAndThenRunOnce() {
    time.allowStandby();
    letPass(5);
    assertThat(heartbeats).hasValue(0);
    assertThat(polls).hasValue(0);
    assertThat(system.nextDue()).isEmpty();
    try (ServerTime.Work _ = time.beginUse()) {
      assertThat(heartbeats).hasValue(1);
      assertThat(polls).hasValue(1);
      letPass(3);
    }
    letPass(5);
    assertThat(heartbeats).hasValue(4);
    assertThat(polls).hasValue(4);
  }

  @Test
  void aUseThatIsClosedTwiceDoesNotEndAnother() {
    time.allowStandby();
    try (ServerTime.Work _ = time.beginUse()) {
      ServerTime.Work other = time.beginUse();
      other.close();
      other.close();
      letPass(2);
    }
    assertThat(heartbeats).hasValue(2);
  }

  @Test
  void aDeadlineIsKeptAndFindsAFreshHeartbeat() {
    time.allowStandby();
    AtomicInteger seen = new AtomicInteger(-1);
    time.schedule(INTERVAL.multipliedBy(3), () -> seen.set(heartbeats.get()));
    letPass(10);
    assertThat(seen).hasValue(1);
    assertThat(heartbeats).hasValue(1);
  }

  @Test
  void runningWorkDelaysTheStandby() {
    time.allowStandby();
    try (ServerTime.Work _ = time.beginWork()) {
      letPass(2);
    }
    letPass(2);
    assertThat(heartbeats).hasValue(2);
  }

  @Test
  void clientsStopWaitingForOverdueWorkWhenItCallsAWebhook() throws Exception {
    ControlledTime server = new ControlledTime(Duration.ZERO, passingOnlyByAdvances());
    server.allowStandby();
    CompletableFuture<ServerTime.Work> heartbeat = new CompletableFuture<>();
    server.schedulePeriodic(INTERVAL, () -> heartbeat.complete(server.beginWork()));
    letPass(1);
    FutureTask<ServerTime.Work> client = new FutureTask<>(server::beginUse);
    Thread.startVirtualThread(client);

    try (ServerTime.Work _ = heartbeat.get(1, TimeUnit.MINUTES)) {
      assertThat(client).isNotDone();
      server.noteOutboundCall();

      assertThat(client).succeedsWithin(Duration.ofMinutes(1));
    }
  }

  /// By this time, no wait ends because of its limit.
  private ServerTime passingOnlyByAdvances() {
    return (ServerTime)
        Proxy.newProxyInstance(
            ServerTime.class.getClassLoader(),
            new Class<?>[] {ServerTime.class},
            (_, method, arguments) ->
                method.getName().equals("nanoTime")
                    ? system.advanced().toNanos()
                    : method.invoke(system, arguments));
  }
}
