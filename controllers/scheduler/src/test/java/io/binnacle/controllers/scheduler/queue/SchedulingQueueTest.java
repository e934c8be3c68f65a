package io.binnacle.controllers.scheduler.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.views.core.v1.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SchedulingQueueTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private final SchedulingQueue queue = new SchedulingQueue(PodBackoff.DEFAULT);

  private static PodInfo pod(String name, int priority) {
    return PodInfo.of(
        Pod.of(
            TestCluster.parse(
                "{metadata: {name: %s, uid: %s}, spec: {priority: %d}}"
                    .formatted(name, name, priority))));
  }

  private Optional<String> next(Instant time) {
    return queue.poll(time).map(queued -> queued.pod().uid());
  }

  @Test
  void theMostImportantPodComesFirstThenTheOldest() {
    queue.add(pod("old", 0));
    queue.add(pod("young", 0));
    queue.add(pod("important", 5));
    assertThat(next(NOW)).contains("important");
    assertThat(next(NOW)).contains("old");
    queue.remove("young");
    assertThat(next(NOW)).isEmpty();
  }

  @Test
  void anUnschedulablePodWaitsForAChangeThatHelps() {
    queue.add(pod("a", 0));
    queue.addUnschedulable(queue.poll(NOW).orElseThrow(), Set.of("NodeName"), NOW);
    assertThat(queue.hasNext()).isFalse();
    assertThat(queue.retry(queued -> queued.rejectedBy().isEmpty(), NOW)).isEmpty();
    assertThat(queue.retry(queued -> queued.rejectedBy().contains("NodeName"), NOW)).hasSize(1);
    queue.add(pod("fresh", 0));
    assertThat(next(NOW)).as("it was tried a moment ago").contains("fresh");
    assertThat(next(NOW)).as("there is nothing else to do").contains("a");
  }

  @Test
  void anUnschedulablePodIsRetriedAfterFiveMinutesUnlessItIsHeld() {
    for (String name : List.of("held", "a")) {
      queue.add(pod(name, 0));
      queue.addUnschedulable(queue.poll(NOW).orElseThrow(), Set.of("NodeName"), NOW);
    }
    queue.hold("held");
    assertThat(queue.nextRetry()).contains(NOW.plusSeconds(300));
    assertThat(next(NOW.plusSeconds(299))).isEmpty();
    assertThat(next(NOW.plusSeconds(300))).contains("a");
    assertThat(next(NOW.plusSeconds(300))).isEmpty();
    assertThat(queue.nextRetry()).isEmpty();
  }

  @Test
  void periodicRetriesGetOneTurnInTenWhileOtherPodsWait() {
    for (int i = 0; i < 20; i++) {
      queue.add(pod("old-" + i, 0));
      queue.addUnschedulable(queue.poll(NOW).orElseThrow(), Set.of("NodeName"), NOW);
    }
    IntStream.range(0, 20).forEach(i -> queue.add(pod("new-" + i, 0)));
    assertThat(Stream.generate(() -> next(NOW.plusSeconds(300)).orElseThrow()).limit(20))
        .filteredOn(name -> name.startsWith("old"))
        .containsExactly("old-0", "old-1");
  }

  @Test
  void aFailedPodWaitsLongerEachTime() {
    queue.add(pod("a", 0));
    Instant time = NOW;
    for (long seconds : new long[] {1, 2, 4, 8, 10, 10}) {
      Instant next = queue.addFailed(queue.poll(time).orElseThrow(), time);
      assertThat(next).isEqualTo(time.plusSeconds(seconds));
      assertThat(queue.nextRetry()).contains(next);
      assertThat(next(next.minusMillis(1))).isEmpty();
      time = next;
    }
  }

  @Test
  void theBackoffStartsWhenASlowAttemptEndsAndCountsOnlyErrorsInARow() {
    queue.add(pod("a", 0));
    for (int i = 0; i < 3; i++) {
      queue.addUnschedulable(queue.poll(NOW).orElseThrow(), Set.of("NodeName"), NOW);
      assertThat(queue.retry(_ -> true, NOW)).hasSize(1);
    }
    assertThat(queue.addFailed(queue.poll(NOW).orElseThrow(), NOW.plusSeconds(5)))
        .isEqualTo(NOW.plusSeconds(6));
  }

  @Test
  void theBackoffIsConfigurable() {
    PodBackoff backoff =
        PodBackoff.of(TestCluster.parse("{podInitialBackoffSeconds: 3, podMaxBackoffSeconds: 20}"));
    assertThat(IntStream.of(1, 2, 3, 4, 65).mapToObj(count -> backoff.after(count).toSeconds()))
        .containsExactly(3L, 6L, 12L, 20L, 20L);
    assertThat(new PodBackoff(Long.MAX_VALUE, Long.MAX_VALUE).after(2)).hasDays(365);
  }

  @Test
  void anUnschedulablePodCanBecomeAFailedOne() {
    queue.add(pod("a", 0));
    queue.addUnschedulable(queue.poll(NOW).orElseThrow(), Set.of(), NOW);
    queue.hold("a");
    Instant next = queue.addFailed(queue.takeUnschedulable("a").orElseThrow(), NOW);
    assertThat(queue.takeUnschedulable("a")).isEmpty();
    assertThat(next(NOW)).isEmpty();
    assertThat(next(next)).contains("a");
  }

  @Test
  void aHeldPodIsTriedLaterIfAChangeHelpedMeanwhile() {
    for (boolean isHelped : new boolean[] {true, false}) {
      queue.add(pod("a", 0));
      queue.addUnschedulable(queue.poll(NOW).orElseThrow(), Set.of(), NOW);
      queue.hold("a");
      assertThat(queue.retry(_ -> isHelped, NOW)).isEmpty();
      assertThat(queue.release("a", NOW)).isEqualTo(isHelped);
      queue.remove("a");
    }
  }
}
