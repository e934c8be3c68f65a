package io.binnacle.controllermanager;

import static io.binnacle.testing.Polling.eventually;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class StartingControllersTest {
  private final StartingControllers starts = new StartingControllers(2);

  @Test
  void anInformerWaitsUntilEachControllerHasSubscribedOrEnded() throws Exception {
    starts.begin("a");
    starts.begin("b");
    starts.subscribed("a");
    Thread informer = Thread.ofVirtual().start(starts::awaitSubscribed);
    eventually(Duration.ofSeconds(10), () -> informer.getState() == Thread.State.TIMED_WAITING);
    starts.end("a");
    starts.end("b");
    informer.join();
  }
}
