package io.binnacle.kernel.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TimeoutTest {
  @Test
  void runsItsActionsWhenItsTimeHasPassed() throws Exception {
    CountDownLatch early = new CountDownLatch(1);
    CountDownLatch late = new CountDownLatch(1);
    long start = System.nanoTime();
    // The earlier one is added later, so the check that is set already comes too late for it.
    Timeout.after(Duration.ofMillis(120)).thenRun(late::countDown);
    Timeout first = Timeout.after(Duration.ofMillis(20));
    first.thenRun(early::countDown);

    assertThat(early.await(60, TimeUnit.SECONDS)).isTrue();
    assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(20_000_000);
    assertThat(first.cancel()).isFalse();
    assertThat(late.await(60, TimeUnit.SECONDS)).isTrue();
    assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(120_000_000);
    CountDownLatch after = new CountDownLatch(1);
    first.thenRun(after::countDown);
    assertThat(after.getCount()).isZero();
  }

  @Test
  void runsNothingAfterItWasCancelled() throws Exception {
    AtomicInteger runs = new AtomicInteger();
    CountDownLatch later = new CountDownLatch(1);
    Timeout cancelled = Timeout.after(Duration.ofMillis(300));
    cancelled.thenRun(runs::incrementAndGet);
    assertThat(cancelled.cancel()).isTrue();
    Timeout.after(Duration.ofMillis(350)).thenRun(later::countDown);

    assertThat(later.await(60, TimeUnit.SECONDS)).isTrue();
    assertThat(runs).hasValue(0);
  }
}
