package io.binnacle.apimachinery.cron;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "* * * * *             | 2024-05-01T10:00:00Z | 2024-05-01T10:01:00Z",
        "* * * * *             | 2024-05-01T10:00:59Z | 2024-05-01T10:01:00Z",
        "*/15 * * * *          | 2024-05-01T10:46:00Z | 2024-05-01T11:00:00Z",
        "5/20 * * * *          | 2024-05-01T10:06:00Z | 2024-05-01T10:25:00Z",
        "10-30/10,45 * * * *   | 2024-05-01T10:30:00Z | 2024-05-01T10:45:00Z",
        "30 6 * * mon-fri      | 2024-05-03T07:00:00Z | 2024-05-06T06:30:00Z",
        "0 0 1 jan,JUL ?       | 2024-05-03T07:00:00Z | 2024-07-01T00:00:00Z",
        "0 0 13 * 5            | 2024-05-01T00:00:00Z | 2024-05-03T00:00:00Z",
        "0 0 13 * *            | 2024-05-01T00:00:00Z | 2024-05-13T00:00:00Z",
        "0 0 */2 * 1           | 2024-05-05T00:00:00Z | 2024-05-06T00:00:00Z",
        "0 0 29 2 *            | 2024-03-01T00:00:00Z | 2028-02-29T00:00:00Z",
        "+7,9/9999999999 *-x * * * | 2024-05-01T10:00:00Z | 2024-05-01T10:07:00Z",
        "@hourly               | 2024-05-01T10:00:00Z | 2024-05-01T11:00:00Z",
        "@daily                | 2024-05-01T10:00:00Z | 2024-05-02T00:00:00Z",
        "@weekly               | 2024-05-01T10:00:00Z | 2024-05-05T00:00:00Z",
        "@monthly              | 2024-05-01T10:00:00Z | 2024-06-01T00:00:00Z",
        "@yearly               | 2024-05-01T10:00:00Z | 2025-01-01T00:00:00Z",
        "@every 1h30m          | 2024-05-01T10:00:07Z | 2024-05-01T11:30:07Z",
        "@every .5h            | 2024-05-01T10:00:07Z | 2024-05-01T10:30:07Z",
        "@every -1h            | 2024-05-01T10:00:07Z | 2024-05-01T10:00:08Z",
        "TZ=EST 0 9 * * *      | 2024-05-01T10:00:00Z | 2024-05-01T14:00:00Z",
        "@every 10ms           | 2024-05-01T10:00:07Z | 2024-05-01T10:00:08Z",
        "TZ=Asia/Tokyo 0 9 * * * | 2024-05-01T10:00:00Z | 2024-05-02T00:00:00Z",
        "CRON_TZ=Asia/Tokyo 0 9 * * * | 2024-05-01T10:00:00Z | 2024-05-02T00:00:00Z"
      })
  void findsTheNextTime(String text, Instant after, Instant expected) throws ParseException {
    assertThat(Schedule.parse(text, ZoneOffset.UTC).next(after)).contains(expected);
  }

  @ParameterizedTest
  @CsvSource({
    // On 31 March 2024 clocks in Berlin went from 02:00 to 03:00, on 27 October from 03:00 to
    // 02:00.
    "30 2 * * *, 2024-03-30T12:00:00Z, 2024-04-01T00:30:00Z",
    "30 2 * * *, 2024-10-26T12:00:00Z, 2024-10-27T00:30:00Z",
    "30 2 * * *, 2024-10-27T00:30:00Z, 2024-10-27T01:30:00Z",
    "0 * * * *, 2024-03-31T00:30:00Z, 2024-03-31T01:00:00Z"
  })
  void followsTheClocksOfTheZone(String text, Instant after, Instant expected)
      throws ParseException {
    assertThat(Schedule.parse(text, ZoneId.of("Europe/Berlin")).next(after)).contains(expected);
  }

  @Test
  void endsInZonesWithHalfHours() throws ParseException {
    Schedule schedule = Schedule.parse("0 12 * * *", ZoneId.of("Australia/Lord_Howe"));
    Instant time = Instant.parse("2024-04-06T00:00:00Z");
    for (int i = 0; i < 400; i++) {
      time = schedule.next(time).orElseThrow();
    }
    assertThat(time).isEqualTo(Instant.parse("2025-05-10T01:30:00Z"));
  }

  @Test
  void findsNoneForDaysThatDoNotExist() throws ParseException {
    Schedule schedule = Schedule.parse("0 0 31 2 *", ZoneOffset.UTC);
    Instant now = Instant.parse("2024-05-01T10:00:00Z");
    assertThat(schedule.next(now)).isEmpty();
    assertThat(schedule.latest(now.minus(Duration.ofDays(1000)), now)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0 * * * *       | 2024-05-01T09:00:00Z | 2024-05-01T10:00:00Z",
        "0 * * * *       | 2024-05-01T10:00:00Z | ",
        "0 * * * *       | 1999-05-01T10:00:00Z | 2024-05-01T10:00:00Z",
        "0 0 1 1 *       | 1999-05-01T10:00:00Z | 2024-01-01T00:00:00Z",
        "30 6-16/4 * * 1 | 2024-04-01T10:00:00Z | 2024-04-29T14:30:00Z",
        "@every 25m      | 2024-05-01T09:00:00Z | 2024-05-01T10:15:00Z",
        "@every 25m      | 2024-05-01T10:10:00Z | "
      })
  void findsTheLatestTime(String text, Instant since, Instant expected) throws ParseException {
    assertThat(
            Schedule.parse(text, ZoneOffset.UTC)
                .latest(since, Instant.parse("2024-05-01T10:30:00Z")))
        .isEqualTo(Optional.ofNullable(expected));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "* * * *",
        "* * * * * *",
        "60 * * * *",
        "* 5-3 * * *",
        "*/0 * * * *",
        "* * 0 * *",
        "* * * foo *",
        "1-2-3 * * * *",
        "@never",
        "@every",
        "@every soon",
        "@every 5",
        "TZ=Nowhere/City * * * * *"
      })
  void rejectsMalformedSchedules(String text) {
    assertThatThrownBy(() -> Schedule.parse(text, ZoneOffset.UTC))
        .isInstanceOf(ParseException.class);
  }
}
