package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Programs that run beside a control plane work with the jar. The checks are in the scripts in
/// `neighbors`.
@Tag(Tier.LONG)
@Tag(Suite.UPSTREAM_COMPONENTS)
class NeighborsIT {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  @Test
  void aCloudControllerManagerOwnsNodesAndLoadBalancers() throws Exception {
    run("cloud.sh", List.of(GoProgram.CLOUD_CONTROLLER));
  }

  @Test
  void karpenterAddsReplacesAndRemovesNodes() throws Exception {
    run(
        "karpenter.sh",
        List.of(GoProgram.KARPENTER, GoProgram.KWOK),
        GoProgram.KARPENTER.sourceRoot().toString(),
        GoProgram.KWOK.sourceRoot().toString());
  }

  @Test
  void anExternalSignerSignsServiceAccountTokens() throws Exception {
    run("signer.sh", List.of(GoProgram.TOKEN_SIGNER));
  }

  private void run(String script, List<GoProgram> programs, String... arguments) throws Exception {
    Path linked =
        GoProgram.linkAll(
            Stream.concat(Stream.of(GoProgram.KUBECTL), programs.stream()).toList(), directory);
    List<String> binnacle = IsolatedScript.binnacleCommand();
    Map<String, String> environment =
        Map.of(
            "PATH",
            linked + File.pathSeparator + System.getenv("PATH"),
            "BINNACLE",
            String.join(" ", binnacle),
            "BINNACLE_FAST_START",
            "false");

    ProcessResult result =
        new IsolatedScript(ModulePaths.SOURCES.resolve("neighbors").resolve(script), environment)
            .run(List.of(arguments), directory, Duration.ofMinutes(15));

    assertThat(result.status())
        .as("%s in %s:%n%s%s", script, directory, result.out(), result.err())
        .isZero();
  }
}
