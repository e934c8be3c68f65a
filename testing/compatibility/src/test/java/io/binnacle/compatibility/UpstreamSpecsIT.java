package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.Arrangements;
import io.binnacle.distribution.server.Served;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/// End-to-end specs of the Kubernetes project, as its authors wrote them: those of `specs.txt`,
/// which need no nodes.
@Tag(Tier.LONG)
@Tag(Suite.E2E)
class UpstreamSpecsIT {
  private static final Duration ENDS_WITHIN = Duration.ofMinutes(30);

  @TempDir Path folder;

  @ParameterizedTest
  @Arrangements(usual = {"memory", "h2", "raft-mapdb"})
  void everySpecPasses(Arrangement arrangement) throws Exception {
    Path program = GoProgram.SPECS.path();
    Path home = Files.createDirectory(folder.resolve("server"));
    // One of them waits for the history to be dropped that it began to read.
    Path settings =
        Files.writeString(
            folder.resolve("binnacle.yaml"),
            "storage: {%s: {compaction-interval: 1m}}".formatted(arrangement.store()));
    try (Served server = arrangement.start(home, "--config", settings.toString())) {
      allPass(program, server, folder, _ -> true);
    }
  }

  static void allPass(Path program, Served server, Path folder, Predicate<String> chosen)
      throws Exception {
    List<String> specs =
        KubectlTest.resource("specs.txt")
            .lines()
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .filter(chosen)
            .toList();
    List<String> command =
        new ArrayList<>(
            List.of(
                program.toString(),
                "-kubeconfig=" + server.kubeconfig(),
                // Nobody makes accounts without kube-controller-manager.
                "-e2e-verify-service-account=false",
                "-ginkgo.no-color"));
    specs.forEach(spec -> command.add("-ginkgo.focus=" + Pattern.quote(spec)));
    ProcessResult ended = ProcessResult.of(command, folder, Map.of(), "", ENDS_WITHIN);
    assertThat(ended.out())
        .as("specs, of which each line has to mean one; on standard error: %s", ended.err())
        .contains("-- " + specs.size() + " Passed | 0 Failed");
    assertThat(ended.status()).isZero();
  }
}
