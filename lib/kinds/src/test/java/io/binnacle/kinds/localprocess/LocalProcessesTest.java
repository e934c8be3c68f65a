package io.binnacle.kinds.localprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LocalProcessesTest {
  private final AtomicLong time = new AtomicLong();
  private final LocalProcesses processes = new LocalProcesses(time::get);

  private static LocalProcess process(String id, String pod) {
    WorkloadRef workload = new WorkloadRef(WorkloadRef.Kind.POD, "shop", pod);
    return new LocalProcess(
        id,
        new ProcessSpec(workload, "c", List.of(), "", List.of()),
        /* ready= */ true,
        Optional.empty());
  }

  private void pass(Duration duration) {
    time.addAndGet(duration.toNanos());
    processes.expire();
  }

  @Test
  void aContainerIsTakenUntilTheLeaseRunsOut() {
    List<WorkloadRef> changes = new ArrayList<>();
    processes.onChange(changes::add);
    processes.report(process("a", "web"), List.of());
    pass(LocalProcesses.LEASE);
    processes.report(process("a", "web"), List.of());
    pass(LocalProcesses.LEASE);
    assertThat(changes).hasSize(1);
    assertThatThrownBy(() -> processes.report(process("b", "web"), List.of()))
        .hasMessageContaining("another");

    pass(Duration.ofSeconds(1));
    assertThat(changes).hasSize(2);
    processes.report(process("b", "web"), List.of());
    assertThat(processes.running()).containsExactly(process("b", "web"));
  }

  @Test
  void onlyEndedProcessesMakeRoom() {
    for (int i = 0; i < LocalProcesses.MAX_PROCESSES; i++) {
      processes.report(process("id" + i, "pod" + i), List.of());
    }
    assertThatThrownBy(() -> processes.report(process("a", "web"), List.of()))
        .hasMessageContaining("32 local processes");

    pass(LocalProcesses.LEASE.plusSeconds(1));
    processes.report(process("a", "web"), List.of());
    assertThat(processes.running()).hasSize(1);
  }

  @Test
  void aLogKeepsItsLastMebibyte() {
    processes.report(
        process("a", "web"),
        Collections.nCopies(100, new ProcessLog.Line(Instant.EPOCH, "x".repeat(100_000))));

    assertThat(processes.output("local://a").lines()).hasSize(10);
    assertThat(processes.output("local://a").dropped()).isEqualTo(90);
  }
}
