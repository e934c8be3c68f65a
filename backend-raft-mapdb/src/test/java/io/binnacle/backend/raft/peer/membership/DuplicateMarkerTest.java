package io.binnacle.backend.raft.peer.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DuplicateMarkerTest {
  /// The name and content of the file are a stored format.
  @Test
  void aMarkedDirectoryIsNotOpened(@TempDir Path directory) throws IOException {
    RejectionMarker.checkNone(directory);

    RejectionMarker.DUPLICATE.write(directory, "the reason");

    assertThat(directory.resolve("duplicate")).content().isEqualTo("the reason\n");
    assertThatThrownBy(() -> RejectionMarker.checkNone(directory))
        .hasMessageContaining("was rejected as a copy");
  }
}
