package io.binnacle.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OnDemandHeapGaugeTest {
  private long now;
  private long live;
  private long garbage;
  private int collections;

  private final LiveHeapGauge.Heap heap =
      new LiveHeapGauge.Heap() {
        @Override
        public long maxBytes() {
          return 6400;
        }

        @Override
        public long usedAfterLastCollection() {
          return live + garbage;
        }

        @Override
        public long collectFully() {
          collections++;
          garbage = 0;
          return live;
        }
      };
  private final OnDemandHeapGauge gauge = new OnDemandHeapGauge(() -> 6400, () -> heap, () -> now);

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
}
