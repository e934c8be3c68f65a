package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Shell scripts and Helm under `binnacle with-cluster`.
@Tag(Tier.LONG)
@Tag(Suite.CLIENTS)
class ShellRecipeIT {
  private static final String SCRIPT = ClientRecipe.SOURCES.resolve("shell/example.sh").toString();

  @TempDir Path folder;

  @Test
  void theExampleScriptPasses() throws Exception {
    assertThat(run(GoProgram.KUBECTL, SCRIPT)).contains("job.batch/backup-", "deleted");
  }

  /// `binnacle envtest` has the control API, but leaves `KUBECONFIG` at the user's cluster.
  @Test
  void theExampleScriptDoesNotRunKubectlUnderEnvtest() throws Exception {
    Path kubectl = Files.writeString(folder.resolve("kubectl"), "#!/bin/sh\necho kubectl ran\n");
    Files.setPosixFilePermissions(kubectl, PosixFilePermissions.fromString("rwx------"));
    List<String> command = new ArrayList<>(JarServer.command());
    command.addAll(List.of("envtest", "--", SCRIPT));
    Map<String, String> variables =
        Map.of("BINNACLE_FAST_START", "false", "PATH", folder + ":" + System.getenv("PATH"));

    ProcessResult ended = ProcessResult.of(command, folder, variables, "", Duration.ofMinutes(5));

    assertThat(ended.out()).doesNotContain("kubectl ran");
    assertThat(ended.err()).contains("run this script with binnacle with-cluster");
    assertThat(ended.status()).isOne();
  }

  @Test
  void helmInstallsAChart() throws Exception {
    assertThat(
            run(GoProgram.HELM, "sh", "-c", "helm create chart && helm install web ./chart --wait"))
        .contains("STATUS: deployed");
  }

  private String run(GoProgram program, String... command) throws Exception {
    String path = GoProgram.linkAll(List.of(program), folder) + ":" + System.getenv("PATH");
    return ClientRecipe.run(
        folder, Stream.concat(Stream.of("env", "PATH=" + path), Stream.of(command)).toList());
  }
}
