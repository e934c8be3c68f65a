package io.binnacle.controllers.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.model.ObjectKey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

class BatchPeriodTest {
  private static final List<ObjectKey> KEYS = List.of(new ObjectKey("default", "web"));

  private final RecordingQueue queue = new RecordingQueue();
  private Instant now = Instant.EPOCH;

  private BatchPeriod batches(Duration period) {
    InstantSource time = () -> now;
    return new BatchPeriod(period, time.withZone(ZoneOffset.UTC), queue);
  }

  @Test
  void delaysChangesOnlyWhileThereAreTooMany() {
    BatchPeriod batches = batches(Duration.ZERO);
    for (int i = 0; i < BatchPeriod.BURST; i++) {
      assertThat(batches.delay(KEYS)).isEqualTo(KEYS);
    }
    for (int i = 0; i < 1000; i++) {
      assertThat(batches.delay(KEYS)).isEmpty();
    }
    assertThat(queue.delays()).hasSize(1000).containsOnly(BatchPeriod.UNDER_LOAD);

    now = now.plusSeconds(2);
    assertThat(batches.delay(KEYS)).isEqualTo(KEYS);
  }

  @Test
  void neverDelaysASteadyTrickle() {
    BatchPeriod batches = batches(Duration.ZERO);
    for (int i = 0; i < 1000; i++) {
      now = now.plusMillis(50);
      assertThat(batches.delay(KEYS)).isEqualTo(KEYS);
    }
  }

  @Test
  void aConfiguredPeriodAppliesToEveryChange() {
    assertThat(batches(Duration.ofSeconds(5)).delay(KEYS)).isEmpty();
    assertThat(queue.delays()).containsExactly(Duration.ofSeconds(5));
  }
}
