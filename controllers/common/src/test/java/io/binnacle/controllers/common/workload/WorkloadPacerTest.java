package io.binnacle.controllers.common.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.controllers.common.RecordingQueue;
import io.binnacle.controllers.common.workload.WorkloadPacer.Turn;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Pod;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WorkloadPacerTest {
  private final RecordingQueue queue = new RecordingQueue();
  private final WorkloadPacer pacer = new WorkloadPacer(Clock.systemUTC());

  @BeforeEach
  void setQueue() {
    pacer.setQueue(queue);
  }

  private static ObjectKey key(String name) {
    return new ObjectKey("default", name);
  }

  private List<Turn> takeAllTurns() {
    List<Turn> turns = new ArrayList<>();
    for (int i = 0; i < WorkloadPacer.TURNS; i++) {
      turns.add(pacer.begin(key("busy-" + i)));
      assertThat(turns.getLast().tryTake()).isTrue();
    }
    return turns;
  }

  private boolean scales(String name) {
    try (Turn turn = pacer.begin(key(name))) {
      return turn.tryTake();
    }
  }

  @Test
  void workloadsGetTheirTurnsInOrder() {
    List<Turn> busy = takeAllTurns();
    assertThat(List.of(scales("first"), scales("second"), scales("first"))).containsOnly(false);
    assertThat(queue.added()).isEmpty();

    busy.getFirst().close();
    assertThat(queue.added()).containsExactly(key("first"));
    assertThat(scales("second")).isFalse();
    assertThat(scales("first")).isTrue();
    assertThat(queue.added()).containsExactly(key("first"), key("second"));
  }

  @Test
  void aTurnThatIsNoLongerNeededIsPassedOn() {
    List<Turn> busy = takeAllTurns();
    assertThat(List.of(scales("deleted"), scales("next"))).containsOnly(false);
    busy.getFirst().close();

    pacer.begin(key("deleted")).close();
    assertThat(scales("next")).isTrue();

    busy.forEach(Turn::close);
    var _ = takeAllTurns();
    assertThat(scales("one-more")).isFalse();
  }

  @Test
  void aTurnThatArrivesDuringAReconciliationIsKeptForTheNext() {
    List<Turn> busy = takeAllTurns();
    try (Turn turn = pacer.begin(key("first"))) {
      assertThat(turn.tryTake()).isFalse();
      busy.getFirst().close();
    }
    assertThat(scales("second")).isFalse();
    assertThat(scales("first")).isTrue();
  }

  @Test
  void aWorkloadThatFailsKeepsItsBackoff() throws Exception {
    SpiException denied = new SpiException(ErrorKind.CALLER, "Forbidden", "exceeded quota");
    WorkloadPacer.Reconciliation failsToScale =
        turn -> {
          if (turn.tryTake()) {
            throw denied;
          }
          return new Result.Done();
        };
    assertThatThrownBy(() -> pacer.reconcile(key("web"), failsToScale)).isSameAs(denied);

    var _ = takeAllTurns();
    for (int retry = 0; retry < 2; retry++) {
      assertThatThrownBy(() -> pacer.reconcile(key("web"), failsToScale)).isSameAs(denied);
    }

    var _ = pacer.reconcile(key("web"), _ -> new Result.Done());
    assertThat(scales("web")).as("after a success, it waits like the others").isFalse();
  }

  @Test
  void ownersAreNotLookedUpBeforeTheFirstReconciliation() {
    ChangeTrigger.Keys trigger =
        pacer.ofOwned(new ChangeTrigger(Pod.TYPE.resource(), (_, _) -> List.of(key("web")))).keys();
    Optional<ObjectValue> pod = Optional.of(ObjectValue.empty());
    assertThat(trigger.of(Optional.empty(), pod)).isEmpty();

    pacer.begin(key("web")).close();
    assertThat(trigger.of(Optional.empty(), pod)).containsExactly(key("web"));
  }
}
