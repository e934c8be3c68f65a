package io.binnacle.backend.raft.peer.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ScrubRequestsTest {
  @Test
  void wakingEndsThePauseWithoutRequestingAPass() throws Exception {
    ScrubRequests requests = new ScrubRequests();

    requests.wake();
    requests.pause(Duration.ofDays(1));

    assertThat(requests.take()).isEmpty();
  }
}
