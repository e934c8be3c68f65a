package io.binnacle.controllers.hollownode.kubelet;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kinds.localprocess.ProcessLog;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulatedLogTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private static SimulatedLog log(Optional<Duration> interval, Optional<Instant> end) {
    return new SimulatedLog(List.of("a", "b"), START, interval, end);
  }

  @ParameterizedTest
  @CsvSource({"0, 2", "9, 2", "10, 4", "25, 6", "100, 8"})
  void theTextIsRepeatedUntilTheContainerEnds(int second, int lines) {
    SimulatedLog log = log(Optional.of(Duration.ofSeconds(10)), Optional.of(START.plusSeconds(35)));
    assertThat(log.count(START.plusSeconds(second))).isEqualTo(lines);
  }

  @ParameterizedTest
  @CsvSource({"-5, 0", "0, 0", "1, 2", "10, 2", "11, 4"})
  void oldLinesAreLeftOut(int second, int first) {
    assertThat(
            log(Optional.of(Duration.ofSeconds(10)), Optional.empty())
                .firstSince(START.plusSeconds(second)))
        .isEqualTo(first);
  }

  @Test
  void linesHaveTheTimeOfTheirRepetition() {
    assertThat(log(Optional.of(Duration.ofSeconds(10)), Optional.empty()).line(5))
        .isEqualTo(new ProcessLog.Line(START.plusSeconds(20).plusNanos(1_000), "b"));
  }

  @Test
  void withoutAnIntervalTheTextIsWrittenOnce() {
    SimulatedLog log = log(Optional.empty(), Optional.empty());
    assertThat(log.count(START.plusSeconds(1_000))).isEqualTo(2);
    assertThat(log.firstSince(START.plusSeconds(1))).isEqualTo(2);
  }
}
