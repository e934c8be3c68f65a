package io.binnacle.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class GcOverheadMonitorTest {
  private final GcOverheadMonitor monitor = new GcOverheadMonitor();

  private boolean sample(long seconds, long pausedSeconds) {
    return monitor.sample(
        TimeUnit.SECONDS.toNanos(seconds), TimeUnit.SECONDS.toNanos(pausedSeconds));
  }

  @Test
  void aMomentOfWorkDoesNotHideConstantPauses() {
    assertThat(List.of(sample(10, 10), sample(10, 10), sample(2, 1), sample(10, 10), sample(2, 2)))
        .containsExactly(false, false, false, false, true);
  }

  @Test
  void aSuspensionDuringACollectionDoesNotExceedTheLimit() {
    assertThat(sample(3600, 3600)).isFalse();
  }

  @Test
  void occasionalLongPausesDoNotAddUp() {
    for (int i = 0; i < 100; i++) {
      assertThat(List.of(sample(4, 4), sample(2, 0), sample(2, 1))).containsOnly(false);
    }
  }
}
