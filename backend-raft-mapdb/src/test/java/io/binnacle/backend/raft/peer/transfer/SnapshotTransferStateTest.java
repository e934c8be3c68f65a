package io.binnacle.backend.raft.peer.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.backend.raft.peer.transfer.SnapshotTransferState.Suspension;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotTransferStateTest {
  @TempDir private Path directory = Path.of("unset");

  private final SnapshotTransferState state = new SnapshotTransferState();

  @AfterEach
  void close() {
    state.close();
  }

  @Test
  void theEndOfAnEarlierSuspensionDoesNotEndALaterOne() throws Exception {
    Path file = Files.writeString(directory.resolve("snapshot"), "state");
    try (SnapshotChunks transfer = new SnapshotChunks(SnapshotChunksTest.snapshot(file))) {
      Suspension first = state.suspend("b", transfer);
      assertThat(state.resume("b")).contains(transfer);
      Suspension second = state.suspend("b", transfer);

      assertThat(state.endUnlessResumed("b", first)).isFalse();
      assertThat(state.endUnlessResumed("b", second)).isTrue();
      assertThat(state.resume("b")).isEmpty();
    }
  }
}
