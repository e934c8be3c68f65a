package io.binnacle.backend.raft.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RefusalLogTest {
  private long now;
  private final RefusalLog log = new RefusalLog(() -> now);

  @Test
  void aReasonIsLoggedOnceAnHour() {
    assertThat(log.isDue("removed")).isTrue();
    assertThat(log.isDue("removed")).isFalse();
    assertThat(log.isDue("wrong cluster")).isTrue();
    now = Duration.ofMinutes(59).toNanos();
    assertThat(log.isDue("removed")).isFalse();
    now = Duration.ofMinutes(60).toNanos();
    assertThat(log.isDue("removed")).isTrue();
    assertThat(log.isDue("removed")).isFalse();
  }

  @Test
  void strangersCannotFillTheMemory() {
    for (int i = 0; i <= 100; i++) {
      assertThat(log.isDue("reason " + i)).isTrue();
    }
    assertThat(log.isDue("reason 100")).isFalse();
    assertThat(log.isDue("reason 0")).as("the oldest is forgotten").isTrue();
  }
}
