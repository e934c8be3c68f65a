package io.binnacle.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TestRunTest {
  private static TestRun run(Map<String, String> options) {
    Properties properties = new Properties();
    properties.putAll(options);
    return new TestRun(properties);
  }

  @Test
  void withoutOptionsATestIsShortAndRepeatable() {
    TestRun run = run(Map.of());

    assertThat(run.seed(getClass(), 42)).isEqualTo(42);
    assertThat(run.rounds(3, 500)).accepts(0, 2).rejects(3);
    assertThat(run.duration(Duration.ofSeconds(5), Duration.ofHours(1))).hasSeconds(5);
    assertThat(run.includes("anything")).isTrue();
  }

  @Test
  void aSuiteIsLongAndUsesNewSeeds() {
    TestRun run = run(Map.of("suite", Suite.FUZZ));

    assertThat(run.isSuite(Suite.FUZZ)).isTrue();
    assertThat(run.isSuite(Suite.GUIDED_FUZZ)).isFalse();
    assertThat(Stream.generate(() -> run.seed(getClass(), 42)).limit(3).distinct())
        .hasSizeGreaterThan(1);
    assertThat(run.rounds(3, 500)).accepts(499).rejects(500);
    assertThat(run.duration(Duration.ofSeconds(5), Duration.ofHours(1))).hasHours(1);
  }

  @Test
  void aSeedRepeatsARunOfAnyTier() {
    assertThat(run(Map.of("seed", "-7")).seed(getClass(), 42)).isEqualTo(-7);
    assertThat(run(Map.of("seed", "-7", "suite", Suite.FUZZ)).seed(getClass())).isEqualTo(-7);
  }

  @Test
  void aDurationReplacesTheCountOfTheLongTier() {
    assertThat(run(Map.of("suite", Suite.FUZZ, "duration", "1h")).rounds(3, 500)).accepts(501);
    assertThat(run(Map.of("suite", Suite.FUZZ, "duration", "0s")).rounds(3, 500))
        .accepts(2)
        .rejects(3);
  }

  @ParameterizedTest
  @CsvSource({"90s, PT1M30S", "15m, PT15M", "1h30m, PT1H30M"})
  void readsDurations(String text, Duration expected) {
    assertThat(run(Map.of("duration", text)).duration(Duration.ZERO, Duration.ZERO))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"15", "-1m", "1 h", "5s1m"})
  void rejectsOtherDurations(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> run(Map.of("duration", text)).rounds(1, 1))
        .withMessageContaining("-Dduration=" + text);
  }

  @Test
  void onlyMatchesWholeNames() {
    TestRun run = run(Map.of("only", "h2|json.*"));

    assertThat(Stream.of("h2", "json-patch", "not-json").filter(run::includes))
        .containsExactly("h2", "json-patch");
  }
}
