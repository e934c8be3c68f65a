package io.binnacle.httpserver;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class HandshakePacingTest {
  @Test
  void theAcceptorWaitsUntilAStepHasRun() throws Exception {
    HandshakePacing pacing = new HandshakePacing(Duration.ofHours(1));
    for (int i = 1; i < HandshakePacing.MAX_STEPS; i++) {
      pacing.beginStep();
    }
    pacing.awaitRoom();
    Runnable last = pacing.asStep(() -> {});

    FutureTask<Boolean> accepted =
        new FutureTask<>(
            () -> {
              pacing.awaitRoom();
              return true;
            });
    Thread acceptor = Thread.startVirtualThread(accepted);
    eventually(() -> acceptor.getState() == Thread.State.TIMED_WAITING);
    last.run();

    assertThat(accepted.get()).isTrue();
  }
}
