package io.binnacle.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OnDemandHeapGaugeTest {
  private long now;
  private long live;
  private long garbage;
  private long cached;
  private int collections;
  private long collectionNanos;
  private boolean ignoresRequests;

  private final LiveHeapGauge.Heap heap =
      new LiveHeapGauge.Heap() {
        @Override
        public long maxBytes() {
          return 6400;
        }

        @Override
        public long usedAfterLastCollection() {
          return live + cached + garbage;
        }

        @Override
        public OptionalLong collectFully() {
          now += collectionNanos;
          if (ignoresRequests) {
            return OptionalLong.empty();
          }
          collections++;
          garbage = 0;
          return OptionalLong.of(live + cached);
        }
      };
  private final OnDemandHeapGauge gauge =
      new OnDemandHeapGauge(() -> 6400, () -> heap, () -> cached = 0, () -> now);

  @Test
  void collectsOnlyIfAnOrdinaryCollectionLeftTooMuch() {
    live = 3000;
    assertThat(gauge.isAtLeast(4000)).isFalse();
    assertThat(collections).isZero();

    garbage = 2000;
    assertThat(gauge.isAtLeast(4000)).isFalse();
    assertThat(collections).isOne();
  }

  @Test
  void measuresAgainAfterALargeChangeOrAfterSomeTime() {
    live = 5000;
    assertThat(gauge.isAtLeast(4000)).isTrue();

    live = 3000;
    garbage = 2000;
    gauge.noteChange(99);
    assertThat(gauge.isAtLeast(4000)).isTrue();
    gauge.noteChange(1);
    assertThat(gauge.isAtLeast(4000)).isFalse();

    live = 5000;
    assertThat(gauge.isAtLeast(4000)).isFalse();
    now += TimeUnit.SECONDS.toNanos(1);
    assertThat(gauge.isAtLeast(4000)).isTrue();
    assertThat(collections).isEqualTo(3);
  }

  @Test
  void garbageDoesNotCountIfTheJvmIgnoresRequestsToCollect() throws Exception {
    ignoresRequests = true;
    collectionNanos = 10;
    garbage = 5000;

    assertThat(gauge.isAtLeast(4000)).isFalse();
    gauge.noteChange(6400);
    assertThat(gauge.isAtLeast(4000)).isFalse();
    assertThat(gauge.isAtLeastNow(4000)).isFalse();
  }

  @Test
  void cachesDoNotCount() {
    cached = 5000;

    assertThat(gauge.isAtLeast(4000)).isFalse();
  }

  @Test
  void collectionsTakeAFifthOfTheTimeHoweverMuchChanges() {
    live = 5000;
    collectionNanos = 10;

    while (now < 1000) {
      gauge.noteChange(6400);
      assertThat(gauge.isAtLeast(4000)).isTrue();
      now++;
    }

    assertThat(collections).isEqualTo(20);
  }

  @Test
  void aNewMeasurementNoticesDataThatWasFreedWithoutAReport() throws Exception {
    live = 5000;
    assertThat(gauge.isAtLeast(4000)).isTrue();

    live = 3000;
    garbage = 2000;

    assertThat(gauge.isAtLeastNow(4000)).isFalse();
  }
}
