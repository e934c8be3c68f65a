package io.binnacle.admission.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

class WebhookFailureLogTest {
  private long seconds;
  private final WebhookFailureLog log =
      new WebhookFailureLog(() -> TimeUnit.SECONDS.toNanos(seconds));

  @Test
  void theSameFailureIsAWarningOnceAMinute() {
    assertThat(log.nextLevel("a", "refused")).isEqualTo(Level.WARN);
    seconds = 59;
    assertThat(log.nextLevel("a", "refused")).isEqualTo(Level.DEBUG);
    assertThat(log.nextLevel("a", "timed out")).isEqualTo(Level.WARN);
    assertThat(log.nextLevel("b", "refused")).isEqualTo(Level.WARN);
    seconds = 60;
    assertThat(log.nextLevel("a", "refused")).isEqualTo(Level.WARN);
  }
}
