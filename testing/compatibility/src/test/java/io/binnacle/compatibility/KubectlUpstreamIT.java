package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.Arrangements;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/// The groups of Kubernetes' `test/cmd`, as their authors wrote them, but for those of
/// `kubectl-groups.txt`. `-Donly` is a pattern for their names.
@Tag(Tier.LONG)
class KubectlUpstreamIT {
  private static final Duration ENDS_WITHIN = Duration.ofHours(1);

  @TempDir Path folder;

  @ParameterizedTest
  @Arrangements(usual = "raft-mapdb")
  @Tag(Suite.KUBECTL_CMD)
  void everyGroupPasses(Arrangement arrangement) throws Exception {
    List<String> server = IsolatedScript.binnacleCommand();
    server.addAll(List.of("dev", "--store", arrangement.store()));
    server.addFirst("binnacle");
    allPass(arrangement.label(), server, List.of(GoProgram.KUBECTL, GoProgram.KUBECTL_CONVERT));
  }

  /// Tells a fault of Binnacle from one of a group, or of the way in which it is run here.
  @Test
  @Tag(Suite.KUBECTL_CMD_UPSTREAM)
  void kubeApiServerPassesThemToo() throws Exception {
    allPass(
        "kube-apiserver",
        List.of("kube-apiserver"),
        List.of(
            GoProgram.KUBECTL,
            GoProgram.KUBECTL_CONVERT,
            GoProgram.ETCD,
            GoProgram.API_SERVER,
            GoProgram.CONTROLLER_MANAGER));
  }

  private void allPass(String label, List<String> controlPlane, List<GoProgram> programs)
      throws Exception {
    Stream.of("unshare", "ip", "bash", "curl", "jq", "script")
        .forEach(tool -> new Tool(tool, "the groups of test/cmd").require());
    Path results = ModulePaths.GO_PROGRAMS.resolve("kubectl-cmd").resolve(label);
    Path outcomes = Files.createDirectories(results).resolve("results.txt");
    Files.writeString(outcomes, "");
    Map<String, String> environment = new HashMap<>();
    Path module = GoProgram.API_SERVER.sourceFolder().resolve("../..").normalize();
    environment.put("KUBERNETES", module.toString());
    environment.put("PROGRAMS", GoProgram.linkAll(programs, folder).toString());
    environment.put("CHOSEN", TestRun.current().only());
    environment.put("LEFT_OUT", leftOut());
    environment.put("RESULTS", results.toString());
    environment.put("PATH", System.getenv("PATH"));
    environment.put("BINNACLE_FAST_START", "false");
    Path script = ModulePaths.SOURCES.resolve("kubectl/groups.sh");

    ProcessResult ended =
        new IsolatedScript(script, environment).run(controlPlane, folder, ENDS_WITHIN);

    assertThat(ended.status()).as("see %s:%n%s%s", results, ended.out(), ended.err()).isZero();
    assertThat(Files.readAllLines(outcomes))
        .as("groups; what each printed is in %s", results)
        .anyMatch(line -> line.contains(" run_"))
        .filteredOn(line -> !line.startsWith("passed "))
        .isEmpty();
  }

  private static String leftOut() throws Exception {
    return KubectlTest.resource("kubectl-groups.txt")
        .lines()
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .collect(Collectors.joining("|"));
  }
}
