package io.binnacle.customresources.plugin;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HandlerCallsTest {
  private final List<Throwable> failures = new CopyOnWriteArrayList<>();
  private final HandlerCalls calls =
      new HandlerCalls(
          new NamedApi(
              "sample",
              List.of(),
              (_, failure) -> failures.add(failure),
              _ -> {
                throw new AssertionError("no handler has a client here");
              }),
          "costs");

  private int statusOf(Duration timeout, Callable<Integer> handler) {
    try {
      return calls.call("list", Deadline.after(timeout), handler);
    } catch (ApiException e) {
      return e.status().code();
    }
  }

  @Test
  void aHandlerThatIgnoresInterruptsCollectsALimitedNumberOfThreads() throws Exception {
    Semaphore release = new Semaphore(0);
    AtomicInteger running = new AtomicInteger();
    Callable<Integer> hang =
        () -> {
          running.incrementAndGet();
          release.acquireUninterruptibly();
          return 200;
        };

    int status = 504;
    // A call that times out before its thread runs never reaches the handler.
    while (status == 504 && running.get() <= HandlerCalls.MAX_CALLS) {
      status = statusOf(Duration.ofMillis(1), hang);
    }
    assertThat(status).isEqualTo(429);
    assertThat(running).hasValue(HandlerCalls.MAX_CALLS);
    assertThat(failures)
        .allMatch(failure -> "did not respond in time".equals(failure.getMessage()));

    release.release(HandlerCalls.MAX_CALLS);
    eventually(() -> statusOf(Duration.ofMinutes(1), () -> 200) == 200);
  }

  @ParameterizedTest
  @CsvSource({
    "CALLER, 400",
    "CONFLICT, 409",
    "EXHAUSTED, 429",
    "UNAVAILABLE, 503",
    "INDETERMINATE, 504",
    "CORRUPT, 500",
    "INTERNAL, 500"
  })
  void eachKindOfFailureHasItsStatus(ErrorKind kind, int status) {
    Callable<Integer> handler =
        () -> {
          throw new SpiException(kind, "CODE", "it failed");
        };

    assertThat(statusOf(Duration.ofMinutes(1), handler)).isEqualTo(status);
  }
}
