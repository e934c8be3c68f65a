package io.binnacle.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ServerLifecycleTest {
  private final ServerLifecycle lifecycle = new ServerLifecycle(Duration.ZERO, Duration.ZERO);
  private final List<String> closed = new ArrayList<>();

  private void add(ShutdownStage stage, String name) {
    lifecycle.closeAt(stage, () -> closed.add(name));
  }

  @Test
  void closesPartsOnceByStageAndNewestFirst() {
    add(ShutdownStage.EXTENSIONS, "store");
    add(ShutdownStage.SERVICES, "etcd endpoint");
    add(ShutdownStage.LISTENER, "port");
    add(ShutdownStage.SERVICES, "audit log");
    add(ShutdownStage.WATCHES, "watches");

    lifecycle.stop();
    lifecycle.stop();

    assertThat(closed).containsExactly("port", "watches", "audit log", "etcd endpoint", "store");
  }

  @Test
  void closesTheOtherPartsWhenOneFails() {
    add(ShutdownStage.EXTENSIONS, "store");
    lifecycle.closeAt(
        ShutdownStage.SERVICES,
        () -> {
          throw new IOException("the disk is full");
        });

    lifecycle.stop();

    assertThat(closed).containsExactly("store");
  }

  @Test
  void anErrorFailsStartup() {
    add(ShutdownStage.EXTENSIONS, "store");

    lifecycle.finishInBackground(
        () -> {
          throw new NoClassDefFoundError("example/Rules");
        });

    assertThatThrownBy(lifecycle::awaitReady)
        .isInstanceOf(StartException.class)
        .hasMessageContaining("example/Rules");
    assertThat(closed).containsExactly("store");
  }

  @Test
  void abandonsAPartThatNeverCloses() throws Exception {
    ServerLifecycle impatient =
        new ServerLifecycle(Duration.ofMillis(1), Duration.ZERO, Duration.ZERO);
    CountDownLatch stuck = new CountDownLatch(1);
    impatient.closeAt(ShutdownStage.EXTENSIONS, stuck::await);
    try {
      assertThat(impatient.stop()).isFalse();
      assertThat(impatient.awaitStop()).isFalse();
    } finally {
      stuck.countDown();
    }
  }

  @Test
  void onlyAReadyServerAnnouncesItsShutdownAndWaits() throws Exception {
    for (boolean isReady : List.of(false, true)) {
      ServerLifecycle delayed = new ServerLifecycle(Duration.ofMillis(1), Duration.ZERO);
      delayed.closeAt(ShutdownStage.LISTENER, () -> closed.add("port"));
      delayed.closeAt(ShutdownStage.BEFORE_DELAY, () -> closed.add("announcement"));
      if (isReady) {
        delayed.finishInBackground(() -> {});
        delayed.awaitReady();
      }
      delayed.stop();
    }
    assertThat(closed).containsExactly("port", "announcement", "port");
  }

  @Test
  void aReadyServerHandsOverLeadershipBeforeItsStoreCloses() throws Exception {
    add(ShutdownStage.EXTENSIONS, "store");
    add(ShutdownStage.LEADERSHIP, "leadership");
    lifecycle.finishInBackground(() -> {});
    lifecycle.awaitReady();

    lifecycle.stop();

    assertThat(closed).containsExactly("leadership", "store");
  }

  @Test
  void aFailedServerDoesNotTransferLeadership() throws Exception {
    add(ShutdownStage.EXTENSIONS, "store");
    add(ShutdownStage.LEADERSHIP, "leadership");
    lifecycle.finishInBackground(() -> {});
    lifecycle.awaitReady();

    lifecycle.fail("the store failed", new IOException("the disk is full"));

    assertThat(lifecycle.awaitStop()).isFalse();
    assertThat(closed).containsExactly("store");
  }

  @Test
  void theTimeForClientsDoesNotCountTowardTheTimeout() throws Exception {
    AtomicInteger polls = new AtomicInteger();
    assertThat(
            new StopTimeout(Duration.ofNanos(1), () -> true)
                .await(_ -> polls.incrementAndGet() == 1000))
        .isTrue();
    assertThat(new StopTimeout(Duration.ofNanos(1), () -> false).await(_ -> false)).isFalse();
  }
}
