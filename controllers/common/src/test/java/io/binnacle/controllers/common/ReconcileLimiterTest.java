package io.binnacle.controllers.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.controllers.common.ReconcileLimiter.Turn;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReconcileLimiterTest {
  private static final int TURNS = 5;

  private final RecordingQueue queue = new RecordingQueue();
  private final ReconcileLimiter limiter = new ReconcileLimiter(TURNS, queue);

  private static ObjectKey key(String name) {
    return new ObjectKey("default", name);
  }

  private List<Turn> takeAllTurns() {
    List<Turn> taken = new ArrayList<>();
    for (int i = 0; i < TURNS; i++) {
      taken.add(limiter.begin(key("busy-" + i)));
      assertThat(taken.getLast().tryTake()).isTrue();
    }
    return taken;
  }

  private boolean getsTurn(String name) {
    try (Turn turn = limiter.begin(key(name))) {
      return turn.tryTake();
    }
  }

  @Test
  void keysGetTheirTurnsInOrder() {
    List<Turn> busy = takeAllTurns();
    assertThat(List.of(getsTurn("first"), getsTurn("second"), getsTurn("first")))
        .containsOnly(false);
    assertThat(queue.added()).isEmpty();

    busy.getFirst().close();
    assertThat(queue.added()).containsExactly(key("first"));
    assertThat(getsTurn("second")).isFalse();
    assertThat(getsTurn("first")).isTrue();
    assertThat(queue.added()).containsExactly(key("first"), key("second"));
  }

  @Test
  void aTurnThatIsNoLongerNeededIsPassedOn() {
    List<Turn> busy = takeAllTurns();
    assertThat(List.of(getsTurn("deleted"), getsTurn("next"))).containsOnly(false);
    busy.getFirst().close();

    limiter.begin(key("deleted")).close();
    assertThat(getsTurn("next")).isTrue();

    busy.forEach(Turn::close);
    takeAllTurns();
    assertThat(getsTurn("one-more")).isFalse();
  }

  @Test
  void aTurnThatArrivesDuringAReconciliationIsKeptForTheNext() {
    List<Turn> busy = takeAllTurns();
    try (Turn turn = limiter.begin(key("first"))) {
      assertThat(turn.tryTake()).isFalse();
      busy.getFirst().close();
    }
    assertThat(getsTurn("second")).isFalse();
    assertThat(getsTurn("first")).isTrue();
  }

  @Test
  void aKeyThatFailsKeepsItsBackoff() throws Exception {
    SpiException denied = new SpiException(ErrorKind.CALLER, "Forbidden", "exceeded quota");
    ReconcileLimiter.Reconciliation fails =
        turn -> {
          if (turn.tryTake()) {
            throw denied;
          }
          return new Result.Done();
        };
    assertThatThrownBy(() -> limiter.reconcile(key("web"), fails)).isSameAs(denied);

    takeAllTurns();
    for (int retry = 0; retry < 2; retry++) {
      assertThatThrownBy(() -> limiter.reconcile(key("web"), fails)).isSameAs(denied);
    }

    limiter.reconcile(key("web"), _ -> new Result.Done());
    assertThat(getsTurn("web")).as("after a success, it waits like the others").isFalse();
  }
}
