package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Shell scripts and Helm under `binnacle with-cluster`.
@Tag(Tier.LONG)
@Tag(Suite.CLIENTS)
class ShellRecipeIT {
  @TempDir Path folder;

  @Test
  void theExampleScriptPasses() throws Exception {
    String script = ClientRecipe.SOURCES.resolve("shell/example.sh").toString();
    assertThat(run(GoProgram.KUBECTL, script)).contains("job.batch/backup-", "deleted");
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
