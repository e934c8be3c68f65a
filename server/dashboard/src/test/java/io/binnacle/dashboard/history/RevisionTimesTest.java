package io.binnacle.dashboard.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class RevisionTimesTest {
  private Instant now = Instant.EPOCH;
  private final InstantSource clock = () -> now;
  private final RevisionTimes times = new RevisionTimes(clock.withZone(ZoneOffset.UTC));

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
