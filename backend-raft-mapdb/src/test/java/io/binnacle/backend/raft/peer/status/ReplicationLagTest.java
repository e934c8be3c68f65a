package io.binnacle.backend.raft.peer.status;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReplicationLagTest {
  private long applied;
  private long committed;
  private long nanoTime;
  private final ReplicationLag lag =
      new ReplicationLag(() -> applied, () -> committed, () -> nanoTime);

  private long lag(long appliedIndex, long committedIndex, long now) {
    applied = appliedIndex;
    committed = committedIndex;
    nanoTime = now;
    return lag.get().toNanos();
  }

  @Test
  void theFirstEntryAfterALongRestIsNoLag() {
    assertThat(lag(5, 5, 0)).isZero();
    assertThat(lag(5, 6, 1_000)).isZero();
    assertThat(lag(6, 6, 1_001)).isZero();
  }

  @Test
  void anEntryThatIsNotAppliedCountsFromWhenItWasSeen() {
    assertThat(lag(5, 6, 1_000)).isZero();
    assertThat(lag(5, 9, 1_700)).isEqualTo(700);
  }

  @Test
  void aMemberThatKeepsUpUnderLoadHasNoGrowingLag() {
    for (int index = 1; index < 100; index++) {
      assertThat(lag(index, index + 1L, index * 10L)).isZero();
    }
  }
}
