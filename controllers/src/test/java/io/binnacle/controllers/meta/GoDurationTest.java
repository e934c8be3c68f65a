package io.binnacle.controllers.meta;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GoDurationTest {

  @ParameterizedTest
  @CsvSource({
    "0, PT0S",
    "1m30s, PT1M30S",
    "500ms, PT0.5S",
    "14.98s, PT14.98S",
    "1m0.000000007s, PT1M0.000000007S",
    "1500ns, PT0.0000015S",
    "1.5h, PT1H30M",
    "+.5h, PT30M",
    "1.s, PT1S",
    "1234567890ns, PT1.23456789S",
    "3000000h, ",
    "5, ",
    "-1s, ",
    "'', "
  })
  void readsTheTextsOfGo(String text, Duration duration) {
    assertThat(GoDuration.parse(text)).isEqualTo(Optional.ofNullable(duration));
  }

  @Test
  void longTextsDoNotOverflowTheStack() {
    assertThat(GoDuration.parse("1s".repeat(100_000))).contains(Duration.ofSeconds(100_000));
  }
}
