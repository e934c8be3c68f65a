package io.binnacle.controllers.common.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.FakeApi;
import io.binnacle.controllers.common.ReconcileLimiter;
import io.binnacle.controllers.common.RecordingQueue;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.Pod;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WorkloadControllerTest {
  private static final ObjectKey WEB = new ObjectKey("default", "web");

  @Test
  void ownersAreNotLookedUpBeforeTheFirstReconciliation() throws Exception {
    WorkloadController controller =
        new WorkloadController(Clock.systemUTC()) {
          @Override
          protected Result reconcile(
              ObjectKey key, ReconcileLimiter.Turn turn, TypedClient client) {
            return new Result.Done();
          }

          @Override
          public List<Trigger> triggers() {
            return List.of();
          }
        };
    controller.setQueue(new RecordingQueue());
    Trigger.Keys trigger =
        controller.ofOwned(new Trigger(Pod.TYPE.resource(), (_, _) -> List.of(WEB))).keys();
    Optional<ObjectValue> pod = Optional.of(ObjectValue.empty());
    assertThat(trigger.of(Optional.empty(), pod)).isEmpty();

    controller.reconcile(WEB, new FakeApi().client());
    assertThat(trigger.of(Optional.empty(), pod)).containsExactly(WEB);
  }
}
