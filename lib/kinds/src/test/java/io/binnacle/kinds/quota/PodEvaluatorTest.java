package io.binnacle.kinds.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodEvaluatorTest {
  private final Evaluator evaluator =
      new PodEvaluator(Clock.fixed(Instant.parse("2030-01-01T00:01:00Z"), ZoneOffset.UTC));

  @ParameterizedTest
  @CsvSource({"59, false", "60, true", "9223372036854775807, true"})
  void aPodCountsUntilItsGracePeriodHasPassed(long gracePeriod, boolean isCounted) {
    ObjectValue metadata =
        ObjectValue.builder()
            .put("deletionTimestamp", "2030-01-01T00:00:00Z")
            .put("deletionGracePeriodSeconds", Value.of(gracePeriod))
            .build();
    assertThat(evaluator.usage(ObjectValue.of("metadata", metadata)).has("pods"))
        .isEqualTo(isCounted);
  }
}
