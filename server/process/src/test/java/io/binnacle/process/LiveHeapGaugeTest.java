package io.binnacle.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LiveHeapGaugeTest {
  private static final long SMALL = 256L << 20;
  private static final long LARGE = 4L << 30;

  private static final class FakeHeap implements LiveHeapGauge.Heap {
    private final long maxBytes;
    private final LiveHeapGauge gauge;
    private long seconds;
    private int usedPercent;
    private int livePercent;
    private int fullCollections;

    FakeHeap(long maxBytes) {
      this.maxBytes = maxBytes;
      this.gauge = new LiveHeapGauge(this, () -> TimeUnit.SECONDS.toNanos(seconds));
    }

    /// Takes a sample each second, and returns the last one.
    boolean isFullAfter(int duration, int used, int live) {
      usedPercent = used;
      livePercent = live;
      boolean isFull = false;
      for (int i = 0; i < duration; i++) {
        seconds++;
        isFull = gauge.sample();
      }
      return isFull;
    }

    @Override
    public long maxBytes() {
      return maxBytes;
    }

    @Override
    public long usedAfterLastCollection() {
      return maxBytes * usedPercent / 100;
    }

    @Override
    public OptionalLong collectFully() {
      fullCollections++;
      usedPercent = livePercent;
      return OptionalLong.of(usedAfterLastCollection());
    }
  }

  @Test
  void aLargeHeapWhoseGarbageIsFreedConcurrentlyNeedsNoFullCollection() {
    FakeHeap heap = new FakeHeap(LARGE);
    for (int cycle = 0; cycle < 10; cycle++) {
      assertThat(heap.isFullAfter(25, 87, 65)).isFalse();
      assertThat(heap.isFullAfter(2, 77, 65)).isFalse();
    }
    assertThat(heap.fullCollections).isZero();
  }

  @Test
  void aLargeHeapIsFullIfItStaysSoOrFillsUpFurther() {
    assertThat(new FakeHeap(LARGE).isFullAfter(61, 82, 82)).isTrue();
    assertThat(new FakeHeap(LARGE).isFullAfter(1, 91, 82)).isTrue();
  }

  @Test
  void aSmallHeapIsCheckedAtOnce() {
    assertThat(new FakeHeap(SMALL).isFullAfter(1, 82, 82)).isTrue();
    assertThat(new FakeHeap(SMALL).isFullAfter(1, 95, 60)).isFalse();
  }

  @Test
  void aFullHeapHasRoomAgainOnceEnoughHasBecomeGarbage() {
    FakeHeap heap = new FakeHeap(LARGE);
    assertThat(heap.isFullAfter(1, 91, 85)).isTrue();
    assertThat(heap.isFullAfter(6, 85, 78)).isTrue();
    assertThat(heap.isFullAfter(6, 78, 70)).isFalse();
  }
}
