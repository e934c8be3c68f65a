package io.binnacle.dashboard.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class RevisionTimesTest {
  private Instant now = Instant.EPOCH;
  private final InstantSource clock = () -> now;
  private long compacted;
  private final RevisionTimes times =
      new RevisionTimes(clock.withZone(ZoneOffset.UTC), () -> compacted);

  private void add(long revision, long millis) {
    now = Instant.ofEpochMilli(millis);
    times.add(revision);
  }

  @Test
  void revisionsThatArriveTogetherShareATime() {
    add(5, 100);
    add(6, 104);
    add(9, 120);
    assertThat(times.of(4)).isEmpty();
    assertThat(times.of(6)).contains(Instant.ofEpochMilli(100));
    assertThat(times.of(9)).contains(Instant.ofEpochMilli(120));
  }

  @Test
  void theRevisionOfAnAgeIncludesThoseThatShareItsSample() {
    Duration age = Duration.ofMillis(100);
    assertThat(times.olderThan(age, 4)).isEqualTo(4);
    add(5, 100);
    add(6, 104);
    assertThat(times.olderThan(age, 6)).isEqualTo(4);
    add(9, 220);
    add(10, 221);
    assertThat(times.olderThan(age, 10)).isEqualTo(8);
    now = now.plus(age);
    assertThat(times.olderThan(age, 11)).isEqualTo(10);
  }

  @Test
  void aDayOfRevisionsKeepsItsExactTimes() {
    long last = Duration.ofDays(1).dividedBy(Duration.ofMillis(400));
    for (long revision = 1; revision <= last; revision++) {
      add(revision, revision * 400);
    }
    assertThat(times.of(1)).contains(Instant.ofEpochMilli(400));
    assertThat(times.of(last)).contains(Instant.EPOCH.plus(Duration.ofDays(1)));
  }

  @Test
  void compactedRevisionsAreForgottenExceptForTheHorizon() {
    add(1, 100);
    add(2, 200);
    add(3, 201);
    compacted = 3;
    for (long revision = 4; revision <= 1000; revision++) {
      add(revision, revision * 100);
    }
    assertThat(times.of(1)).isEmpty();
    assertThat(times.of(3)).contains(Instant.ofEpochMilli(200));
    assertThat(times.of(4)).contains(Instant.ofEpochMilli(400));
  }

  @Test
  void onlyTheOldestAreForgotten() {
    long last = 3L * RevisionTimes.MAX_SAMPLES;
    for (long revision = 1; revision <= last; revision++) {
      add(revision, revision * 10);
    }
    long oldest = last - RevisionTimes.MAX_SAMPLES + 1;
    assertThat(times.of(oldest)).contains(Instant.ofEpochMilli(oldest * 10));
    assertThat(times.of(RevisionTimes.MAX_SAMPLES)).isEmpty();
  }
}
