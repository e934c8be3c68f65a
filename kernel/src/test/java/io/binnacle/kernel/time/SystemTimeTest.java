package io.binnacle.kernel.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.threads.TimerCoalescing;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SystemTimeTest {
  @Test
  void aDelayIsNotShortenedToEndOnATick() throws InterruptedException {
    ServerTime time = ServerTime.system();
    long start = time.nanoTime();

    time.delay(TimerCoalescing.TICK);

    assertThat(Duration.ofNanos(time.nanoTime() - start))
        .isGreaterThanOrEqualTo(TimerCoalescing.TICK);
  }
}
