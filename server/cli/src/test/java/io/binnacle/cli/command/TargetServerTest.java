package io.binnacle.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TargetServerTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          exec | {apiVersion: client.authentication.k8s.io/v1, command: login}
          tokenFile | token
          client-key | key
          """)
  void aDataDirectoryCannotRunProgramsOrReadOtherFiles(String field, String value)
      throws Exception {
    Files.writeString(
        folder.resolve(TargetServer.ADMIN_KUBECONFIG),
        """
        current-context: c
        contexts: [{name: c, context: {cluster: k, user: u}}]
        clusters: [{name: k, cluster: {server: "https://"}}]
        users: [{name: u, user: {%s: %s}}]
        """
            .formatted(field, value));
    CommandRun run = CommandRun.of(folder, "history", "pod/a", "--data-dir=" + folder);
    assertThat(run.err()).contains(field + " is set, which a server never writes");
  }
}
