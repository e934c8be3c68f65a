package io.binnacle.cluster.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.storage.StorageHealth;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ElectionAwareHealthTest {
  private static final StorageHealth SERVING = StorageHealth.serving();
  private static final StorageHealth NO_LEADER = StorageHealth.down("no leader");

  private static ElectionAwareHealth reporting(StorageHealth... states) {
    Iterator<StorageHealth> remaining = List.of(states).iterator();
    return new ElectionAwareHealth(remaining::next, Duration.ofMinutes(1));
  }

  @Test
  void hidesEachElection() {
    ElectionAwareHealth health =
        reporting(SERVING, NO_LEADER, NO_LEADER, SERVING, NO_LEADER, SERVING);
    assertThat(List.of(health.get(), health.get(), health.get())).containsOnly(SERVING);
  }

  @Test
  void doesNotWaitForTheFirstLeader() {
    assertThat(reporting(NO_LEADER, SERVING).get()).isEqualTo(NO_LEADER);
  }

  @Test
  void doesNotWaitForOtherProblems() {
    StorageHealth behind = new StorageHealth(false, false, true, Duration.ZERO, "behind");
    ElectionAwareHealth health = reporting(SERVING, behind, SERVING);
    assertThat(List.of(health.get(), health.get())).containsExactly(SERVING, behind);
  }

  @Test
  void waitsOnlyOnceInAnOutage() {
    AtomicInteger calls = new AtomicInteger();
    ElectionAwareHealth health =
        new ElectionAwareHealth(
            () -> calls.getAndIncrement() == 0 ? SERVING : NO_LEADER, Duration.ofMillis(100));
    assertThat(List.of(health.get(), health.get())).containsExactly(SERVING, NO_LEADER);
    int before = calls.get();
    assertThat(health.get()).isEqualTo(NO_LEADER);
    assertThat(calls).hasValue(before + 1);
  }

  @Test
  void anInterruptEndsTheWait() {
    ElectionAwareHealth health = reporting(SERVING, NO_LEADER, SERVING);
    assertThat(health.get()).isEqualTo(SERVING);
    Thread.currentThread().interrupt();
    StorageHealth result = health.get();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(result).isEqualTo(NO_LEADER);
  }
}
