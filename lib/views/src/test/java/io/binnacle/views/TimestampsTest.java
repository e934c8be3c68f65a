package io.binnacle.views;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.OffsetDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimestampsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "2024-02-29T23:59:58Z",
        "0001-01-01T00:00:00Z",
        "1969-12-31T01:02:03.000456Z",
        "2026-01-02T03:04:05.6Z",
        "2026-01-02t03:04:05z",
        "2026-01-02T03:04:05.1+02:00"
      })
  void readsWhatTheJdkReads(String text) {
    assertThat(Timestamps.parse(text)).isEqualTo(OffsetDateTime.parse(text).toInstant());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "2026-02-29T00:00:00Z",
        "2026-01-02T24:00:00Z",
        "2026-01-02T03:04:60Z",
        "2026-01-02 03:04:05Z",
        "2026-+1-02T03:04:05Z"
      })
  void rejectsInvalidTimestamps(String text) {
    assertThat(Timestamps.parse(text)).isNull();
  }
}
