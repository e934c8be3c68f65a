package io.binnacle.cluster.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.exchange.Response;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class JoinLimiterTest {
  private static final Response OK = new Response.Content(200, "", new byte[0]);

  @Test
  void rejectsJoinsAboveTheLimitUntilOthersFinishOrFail() {
    JoinLimiter limiter = new JoinLimiter(2, Duration.ZERO);
    assertThatThrownBy(() -> limiter.run(() -> limiter.run(() -> limiter.run(() -> OK))))
        .isInstanceOfSatisfying(
            ApiException.class, e -> assertThat(e.status().code()).isEqualTo(429));
    assertThat(limiter.run(() -> limiter.run(() -> OK))).isSameAs(OK);
  }
}
