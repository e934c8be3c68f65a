package io.binnacle.apimachinery.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GoDurationTest {
  @ParameterizedTest
  @CsvSource({
    "0, PT0S",
    "-0, PT0S",
    "1m30s, PT1M30S",
    "-1s, PT-1S",
    "+.5h, PT30M",
    "1.s, PT1S",
    "14.98s, PT14.98S",
    "1m0.000000007s, PT1M0.000000007S",
    "1234567890ns, PT1.23456789S",
    "250µs, PT0.00025S",
    "2562047h47m16s, PT2562047H47M16S",
  })
  void readsWhatGoReads(String text, Duration duration) {
    assertThat(GoDuration.parse(text)).isEqualTo(new GoDuration.Valid(duration));
  }

  @ParameterizedTest
  @CsvSource({
    "PT0S, 0s",
    "PT0.000000012S, 12ns",
    "PT0.0000015S, 1.5µs",
    "PT0.512345678S, 512.345678ms",
    "PT1S, 1s",
    "PT1M, 1m0s",
    "PT1H0M2.5S, 1h0m2.5s",
    "PT20S, 20s"
  })
  void writesWhatGoWrites(Duration duration, String text) {
    assertThat(GoDuration.format(duration)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({
    "'', invalid duration",
    "-, invalid duration",
    "x, invalid duration",
    ".s, invalid duration",
    "1s x, unknown unit \"s x\" in duration",
    "5, missing unit in duration",
    "1d, unknown unit \"d\" in duration",
    "9999999h, invalid duration",
  })
  void errorsHaveGosMessages(String text, String what) {
    assertThat(GoDuration.parse(text))
        .isEqualTo(new GoDuration.Malformed("time: " + what + " \"" + text + "\""));
  }

  @Test
  void quotesAsGoDoes() {
    assertThat(GoDuration.parse("1é\""))
        .isEqualTo(
            new GoDuration.Malformed(
                "time: unknown unit \"\\xc3\\xa9\\\"\" in duration \"1\\xc3\\xa9\\\"\""));
  }

  @Test
  @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void millionsOfDigitsAreNotMultiplied() {
    String digits = "5".repeat(3_000_000);

    assertThat(GoDuration.parse(digits + "s")).isInstanceOf(GoDuration.Malformed.class);
    assertThat(GoDuration.parse("0." + digits + "s"))
        .isEqualTo(new GoDuration.Valid(Duration.ofNanos(555_555_555)));
  }

  @ParameterizedTest
  @CsvSource({"0, PT0S", "1.5h, PT1H30M", "-1s, ", "5, ", "3000000h, "})
  void parseNonNegativeRejectsNegativeAndMalformedDurations(String text, Duration duration) {
    assertThat(GoDuration.parseNonNegative(text)).isEqualTo(Optional.ofNullable(duration));
  }

  @Test
  void longTextsDoNotOverflowTheStack() {
    assertThat(GoDuration.parseNonNegative("1s".repeat(100_000)))
        .contains(Duration.ofSeconds(100_000));
  }
}
