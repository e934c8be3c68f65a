package io.binnacle.memory;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.FutureTask;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
  private static final int MIB = 1 << 20;

  private final MemoryBudget budget = new MemoryBudget(90 * MIB, Duration.ZERO);

  private static void assertFails(int code, ThrowingCallable call) {
    assertThatExceptionOfType(ApiException.class)
        .isThrownBy(call)
        .satisfies(failure -> assertThat(failure.status().code()).isEqualTo(code));
  }

  private static void run(RequestMemory memory, Runnable work) {
    memory.during(
        () -> {
          work.run();
          return memory;
        });
  }

  @Test
  void aClientOfAnotherServerHasItsOwnShareOfTheSameMemory() {
    budget.open("admin", 0).reserve(60 * MIB);
    MemoryBudget other = budget.withOwnClients();

    assertThat(other.open("admin", 0).tryReserve(21 * MIB)).isFalse();
    assertThat(other.open("admin", 0).tryReserve(20 * MIB)).isTrue();
    assertThat(budget.reserved()).isEqualTo(80 * MIB);
  }

  @Test
  void aClientThatTakesAllItCanLeavesRoomForOthers() {
    RequestMemory greedy = budget.open("greedy", 0);
    greedy.reserve(60 * MIB);

    assertFails(429, () -> budget.open("greedy", 0).reserve(1));
    assertThat(budget.open("second", 0).tryReserve(21 * MIB)).isFalse();
    assertThat(budget.open("second", 0).tryReserve(20 * MIB)).isTrue();
    assertThat(budget.open("third", 0).tryReserve(6 * MIB)).isTrue();
    assertThat(budget.rejections()).isEqualTo(1);

    greedy.close();
    greedy.close();
    assertThat(budget.reserved()).isEqualTo(26 * MIB);
  }

  @Test
  void aRequestThatCanNeverFitIsNotRetryable() {
    RequestMemory memory = budget.open("client", 0);
    memory.reserve(40 * MIB);

    assertFails(413, () -> memory.reserve(21 * MIB));
    assertThat(budget.reserved()).isEqualTo(40 * MIB);
  }

  @Test
  void smallRequestsSucceedWhileTheBudgetIsSpent() {
    budget.open("client", 0).reserve(60 * MIB);
    RequestMemory small = budget.open("client", MIB);

    small.reserve(MIB);
    assertFails(429, () -> small.reserve(1));
  }

  @Test
  void aWaitingRequestGetsReleasedMemory() throws Exception {
    MemoryBudget patient = new MemoryBudget(90 * MIB, Duration.ofHours(1));
    RequestMemory first = patient.open("client", 0);
    first.reserve(50 * MIB);
    FutureTask<Void> second =
        new FutureTask<>(() -> patient.open("client", 0).reserve(40 * MIB), null);
    Thread waiting = Thread.ofVirtual().start(second);
    eventually(() -> waiting.getState() == Thread.State.TIMED_WAITING);

    first.close();

    second.get();
    assertThat(patient.reserved()).isEqualTo(40 * MIB);
  }

  @Test
  void aScopeReleasesOnlyItsOwnResults() {
    RequestMemory memory = budget.open("client", 0);
    memory.reserve(MIB);
    try (RequestMemory.Scope _ = memory.scope()) {
      memory.reserve(5 * MIB);
    }
    assertThat(budget.reserved()).isEqualTo(MIB);
  }

  @Test
  void aClosedRequestCountsNothing() {
    RequestMemory memory = budget.open("client", 0);
    memory.reserve(MIB);
    memory.close();

    memory.reserve(100 * MIB);
    memory.release(MIB);
    assertThat(budget.reserved()).isZero();
  }

  @Test
  void theWorkspaceIsAsLargeAsTheLargestObject() {
    Bytes large = Bytes.utf8("[" + "0,".repeat(50_000) + "0]");
    RequestMemory memory = budget.open("client", 0);
    run(memory, () -> ObjectMemory.reserveToChange(large));
    long once = budget.reserved();

    run(memory, () -> ObjectMemory.reserveToChange(large));
    run(memory, () -> ObjectMemory.reserveToChange(Bytes.utf8("{}")));

    assertThat(budget.reserved()).isEqualTo(once).isGreaterThan(10 * MIB);
  }

  @Test
  void anObjectOverTheLimitCanBeChangedButNotCreatedOrEnlarged() {
    Value large = new ListValue(Collections.nCopies(500_000, Value.of(0)));
    Value larger = ListValue.of(large, large);
    RequestMemory memory = budget.open("client", 0);

    run(memory, () -> ObjectMemory.reserveToChange(Bytes.wrap(large.toJsonBytes())));
    run(memory, () -> ObjectMemory.reserveFor(large, large));
    assertFails(413, () -> run(memory, () -> ObjectMemory.reserveFor(larger, large)));
    assertFails(413, () -> run(memory, () -> ObjectMemory.reserveFor(large, ObjectValue.empty())));
  }
}
