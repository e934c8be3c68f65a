package io.binnacle.clients.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.time.ShortTimeout;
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
    ShortTimeout.retryUntil(
        "the timeout is cancelled before it expires",
        Duration.ofMillis(300),
        time -> {
          AtomicInteger runs = new AtomicInteger();
          long start = System.nanoTime();
          Timeout cancelled = Timeout.after(time);
          cancelled.thenRun(runs::incrementAndGet);
          if (!cancelled.cancel()) {
            assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(time.toNanos());
            return false;
          }
          CountDownLatch later = new CountDownLatch(1);
          Timeout.after(time.plusMillis(50)).thenRun(later::countDown);

          assertThat(later.await(60, TimeUnit.SECONDS)).isTrue();
          assertThat(runs).hasValue(0);
          return true;
        });
  }

  @Test
  void doesNotWaitForALongerTimeoutThatWasAddedFirst() throws Exception {
    try (Timeout _ = Timeout.after(Duration.ofHours(1))) {
      CountDownLatch expired = new CountDownLatch(1);
      Timeout.after(Duration.ofMillis(1)).thenRun(expired::countDown);
      assertThat(expired.await(60, TimeUnit.SECONDS)).isTrue();
    }
  }
}
