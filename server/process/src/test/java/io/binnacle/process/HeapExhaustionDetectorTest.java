package io.binnacle.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

class HeapExhaustionDetectorTest {
  private static final boolean ROOM = true;
  private static final boolean NONE = false;

  /// Looks that are alike: how many, how far apart, how long collections took of that, what was in
  /// use at the end, and whether there was room for a request.
  record Looks(int count, double seconds, double collecting, double inUse, boolean room) {}

  record Case(String name, boolean ends, List<Looks> samples) {
    Case(String name, boolean ends, Looks... samples) {
      this(name, ends, List.of(samples));
    }

    @Override
    public String toString() {
      return name;
    }
  }

  static final List<Case> CASES =
      List.of(
          new Case("idle", false, new Looks(60, 1, 0, 0.1, ROOM)),
          new Case("busy, with garbage up to the brim", false, new Looks(60, 1, 0.2, 0.95, ROOM)),
          new Case("errors that something swallows", true, new Looks(11, 1, 0.1, 0.97, NONE)),
          new Case("errors, and nobody asks for more", true, new Looks(11, 1, 0, 0.99, NONE)),
          new Case(
              "a peak that a collection mends",
              false,
              new Looks(9, 1, 0.9, 0.99, NONE),
              new Looks(60, 1, 0.1, 0.4, ROOM)),
          new Case(
              "peaks that come again",
              false,
              new Looks(8, 1, 0.9, 0.99, NONE),
              new Looks(4, 1, 0.1, 0.4, ROOM),
              new Looks(8, 1, 0.9, 0.99, NONE),
              new Looks(4, 1, 0.1, 0.4, ROOM)),
          new Case(
              "full collections of seconds that give back next to nothing",
              true,
              new Looks(5, 6.1, 6, 0.93, ROOM)),
          new Case("a single collection of a minute", false, new Looks(1, 61, 60, 0.95, ROOM)),
          new Case(
              "a small heap that collects much and gets much back",
              false,
              new Looks(60, 1, 0.9, 0.6, ROOM)),
          new Case(
              "much in use, but most of the time is for requests",
              false,
              new Looks(60, 1, 0.5, 0.92, ROOM)),
          new Case(
              "full after a long good time",
              true,
              new Looks(600, 1, 0.02, 0.7, ROOM),
              new Looks(21, 1, 0.95, 0.97, ROOM)));

  @ParameterizedTest
  @FieldSource("CASES")
  void onlyAHeapThatStaysFullEndsTheProcess(Case row) {
    long nanos = TimeUnit.HOURS.toNanos(-1);
    long collecting = TimeUnit.MINUTES.toNanos(1);
    HeapExhaustionDetector detector = new HeapExhaustionDetector(nanos, collecting);
    List<Boolean> judged = new ArrayList<>();
    for (Looks samples : row.samples()) {
      for (int i = 0; i < samples.count(); i++) {
        nanos += (long) (samples.seconds() * 1e9);
        collecting += (long) (samples.collecting() * 1e9);
        judged.add(detector.sample(nanos, collecting, samples.inUse(), samples.room()));
      }
    }
    assertThat(judged.contains(true)).isEqualTo(row.ends());
  }
}
