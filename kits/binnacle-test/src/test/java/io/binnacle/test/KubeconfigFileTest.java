package io.binnacle.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubeconfigFileTest {
  /// No process has such an ID.
  private static final String ABANDONED = "binnacle-test-99999999999-";

  @Test
  void filesOfDeadProcessesAreDeletedWherePossible(@TempDir Path folder) throws Exception {
    Path own = Files.createFile(folder.resolve(ABANDONED + "b.kubeconfig"));
    Path undeletable = Files.createDirectory(folder.resolve(ABANDONED + "a.kubeconfig"));
    Files.createFile(undeletable.resolve("content"));
    Path current =
        Files.createFile(
            folder.resolve("binnacle-test-" + ProcessHandle.current().pid() + "-c.kubeconfig"));
    KubeconfigFile.deleteAbandoned(folder);
    assertThat(own).doesNotExist();
    assertThat(undeletable).exists();
    assertThat(current).exists();
  }
}
