package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// The end-to-end specs of the Kubernetes project on a control plane with controllers and hollow
/// nodes; see `specs/README.md`.
@Tag(Tier.LONG)
class HollowNodeSpecsIT {
  /// No spec begins after an hour.
  private static final Duration STAGE_ENDS_WITHIN = Duration.ofMinutes(70);

  /// Longer than during the recording: a CronJob's spec waits up to a minute for its first Job.
  private static final String SPEC_TIMEOUT = "3m";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @Test
  @Tag(Suite.E2E_HOLLOW_NODES)
  @Tag(Suite.E2E_KUBEMARK)
  void allPassThatPassOnKubeApiServer() throws Exception {
    Path passing = specs().resolve("passing.txt");
    List<GoProgram> nodes = server().equals("binnacle") ? List.of() : List.of(GoProgram.KUBEMARK);

    Map<String, String> states =
        run(nodes, "-specs", passing.toString(), "-spec-timeout", SPEC_TIMEOUT);

    assertThat(Files.readAllLines(passing))
        .as("specs that did not pass; see %s, and the logs in %s", results().directory(), folder)
        .isNotEmpty()
        .filteredOn(name -> !SpecResults.PASSED.equals(states.get(name)))
        .isEmpty();
  }

  @Test
  @Tag(Suite.RECORD_E2E)
  void recordWhichPassOnKubeApiServer() throws Exception {
    Map<String, String> states =
        run(
            List.of(
                GoProgram.ETCD,
                GoProgram.API_SERVER,
                GoProgram.CONTROLLER_MANAGER,
                GoProgram.SCHEDULER,
                GoProgram.KUBEMARK));

    states.values().removeIf(state -> !state.equals(SpecResults.PASSED));
    assertThat(states).as("specs that passed; see the logs in %s", folder).isNotEmpty();
    Files.write(specs().resolve("passing.txt"), states.keySet());
  }

  /// Runs the specs that have no result yet, and returns the states of all by their names.
  private Map<String, String> run(List<GoProgram> controlPlane, String... flags) throws Exception {
    Stream.of("unshare", "ip", "bash", "openssl")
        .forEach(tool -> new Tool(tool, "the specs on hollow nodes").require());
    List<GoProgram> programs = new ArrayList<>(List.of(GoProgram.SPECS, GoProgram.KUBECTL));
    programs.addAll(controlPlane);
    List<String> binnacle = IsolatedScript.binnacleCommand();
    IsolatedScript script =
        new IsolatedScript(
            specs().resolve("run.sh"),
            Map.of(
                "PATH",
                GoProgram.linkAll(programs, folder) + File.pathSeparator + System.getenv("PATH"),
                "BINNACLE",
                String.join(" ", binnacle),
                "BINNACLE_FAST_START",
                "false"));
    for (String stage : List.of("parallel", "serial")) {
      List<String> arguments =
          new ArrayList<>(List.of(server(), stage, results().directory().toString()));
      arguments.addAll(List.of(flags));
      Path home = Files.createDirectory(folder.resolve(stage));
      ProcessResult ended = script.run(arguments, home, STAGE_ENDS_WITHIN);
      assertThat(ended.status()).as("in %s:%n%s%s", home, ended.out(), ended.err()).isZero();
    }
    return results().states();
  }

  private static String server() {
    TestRun run = TestRun.current();
    if (run.isSuite(Suite.RECORD_E2E)) {
      return "kube-apiserver";
    }
    return run.isSuite(Suite.E2E_KUBEMARK) ? "binnacle-kubemark" : "binnacle";
  }

  private static Path specs() {
    return ModulePaths.SOURCES.resolve("specs");
  }

  private static SpecResults results() {
    return SpecResults.named(server());
  }
}
