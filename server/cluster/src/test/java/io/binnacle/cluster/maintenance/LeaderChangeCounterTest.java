package io.binnacle.cluster.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class LeaderChangeCounterTest {
  private final AtomicReference<Optional<String>> leader = new AtomicReference<>(Optional.empty());
  private final LeaderChangeCounter changes = new LeaderChangeCounter(leader::get);

  private long seenWith(String name) {
    leader.set(name.isEmpty() ? Optional.empty() : Optional.of(name));
    changes.poll();
    return changes.count();
  }

  @Test
  void aLeaderThatComesIsCountedAlsoWhenItReturns() {
    assertThat(seenWith("")).isZero();
    assertThat(seenWith("a")).isEqualTo(1);
    assertThat(seenWith("a")).isEqualTo(1);
    assertThat(seenWith("b")).isEqualTo(2);
    assertThat(seenWith("")).isEqualTo(2);
    assertThat(seenWith("b")).isEqualTo(3);
  }
}
