package io.binnacle.controllers.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.common.ConcurrentCalls.Outcome;
import io.binnacle.spi.ErrorKind;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ConcurrentCallsTest {
  @Test
  void aDefectEndsTheCallsAsAFailureDoes() throws Exception {
    AtomicInteger calls = new AtomicInteger();
    Outcome outcome =
        ConcurrentCalls.slowStart(
            100,
            _ -> {
              if (calls.incrementAndGet() == 2) {
                throw new IllegalStateException("a defect");
              }
            });
    assertThat(outcome.succeeded()).isEqualTo(2);
    assertThat(outcome.failure())
        .hasValueSatisfying(
            failure -> {
              assertThat(failure.kind()).isEqualTo(ErrorKind.INTERNAL);
              assertThat(failure).hasMessageContaining("a defect");
            });
  }
}
