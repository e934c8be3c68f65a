package io.binnacle.backend.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.backend.raft.TestMembers;
import io.binnacle.backend.raft.codec.LogEntryCodec;
import io.binnacle.backend.raft.machine.Operation;
import io.binnacle.backend.raft.machine.OperationId;
import io.binnacle.backend.raft.machine.Outcome;
import io.binnacle.backend.raft.peer.apply.RatisStateMachine;
import io.binnacle.backend.raft.peer.log.LogDirectory;
import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.files.Fsync;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Ratis closes the group at whatever its applying thread meets, and the process lives on.
@Isolated("it interrupts the threads of all groups in the JVM")
class ClosedGroupTest {
  private final CompletableFuture<String> failed = new CompletableFuture<>();

  @TempDir private Path directory = Path.of("unset");

  @Test
  void anErrorWhileApplyingIsAFailureOfTheStore() {
    RatisStateMachine machine =
        new RatisStateMachine(
            LogLimits.DEFAULT,
            new LogDirectory(Fsync::force, (reason, _) -> failed.complete(reason)),
            TestMembers.logOnly(),
            (reason, _) -> failed.complete(reason));
    machine.setListener(
        new RatisStateMachine.Listener() {
          @Override
          public void onApplied(Operation operation, Outcome outcome) {
            throw new OutOfMemoryError("Java heap space");
          }
        });
    Operation operation = new Operation.SetQuota(new OperationId(new UUID(1, 1), 1), 0);
    ByteString data = UnsafeByteOperations.unsafeWrap(LogEntryCodec.encode(List.of(operation)));
    LogEntryProto entry =
        LogEntryProto.newBuilder()
            .setTerm(1)
            .setIndex(1)
            .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder().setLogData(data))
            .build();
    assertThat(
            machine.applyTransaction(
                TransactionContext.newBuilder()
                    .setStateMachine(machine)
                    .setLogEntry(entry)
                    .build()))
        .isCompletedExceptionally();
    assertThat(failed).isCompletedWithValue("log entry 1 cannot be applied: Java heap space");
  }

  @Test
  void aMemberAloneHearsThatItsGroupWasClosed() throws Exception {
    RaftMember peer =
        TestMembers.single(directory, LogLimits.DEFAULT, (reason, _) -> failed.complete(reason));

    try {
      peer.start();
      Thread.getAllStackTraces().keySet().stream()
          .filter(thread -> thread.getName().contains("StateMachineUpdater"))
          .forEach(Thread::interrupt);
      assertThat(failed.get(60, TimeUnit.SECONDS))
          .contains("the member's log stopped unexpectedly");
    } finally {
      peer.close();
    }
  }
}
