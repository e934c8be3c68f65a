package io.binnacle.backend.raft.peer.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RemovedMemberMarkerTest {
  @Test
  void anInterruptedElectionLeftTheDirectoryUnmarked(@TempDir Path directory) throws IOException {
    Thread.currentThread().interrupt();
    try {
      RejectionMarker.REMOVED.write(directory, "removed");
    } finally {
      assertThat(Thread.interrupted()).as("still interrupted").isTrue();
    }
    assertThat(RejectionMarker.REMOVED.exists(directory)).isTrue();
  }
}
