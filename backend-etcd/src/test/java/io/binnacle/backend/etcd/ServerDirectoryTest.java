package io.binnacle.backend.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerDirectoryTest {
  /// Later releases read these files, so their names and contents never change.
  @Test
  void theFilesOfAServerAreRead(@TempDir Path folder) throws Exception {
    Files.writeString(folder.resolve("server-id"), "sample-server\n");
    Files.writeString(folder.resolve("store-id"), "sample-store\n");
    Files.writeString(folder.resolve("quota"), "1048576\n");

    ServerDirectory directory = new ServerDirectory(folder);

    assertThat(directory.identity(Optional.of("a")))
        .isEqualTo(new ServerIdentity("a", "sample-server"));
    assertThat(directory.storeId()).contains("sample-store");
    assertThat(directory.quota()).isEqualTo(1048576);
  }
}
