package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs Kubernetes' Conformance specs on two real nodes; see `nodes/README.md`.
@Tag(Tier.LONG)
@Tag(Suite.CONFORMANCE)
class ConformanceIT {
  private static final Pattern LISTED_SPEC =
      Pattern.compile("(?m)^ +\\S+:\\d+: (.*\\[Conformance].*)$");

  private static final Duration SPECS_START_WITHIN = Duration.ofHours(6);

  /// Time to create the cluster, and for the last specs to finish.
  private static final Duration MARGIN = Duration.ofMinutes(40);

  @ParameterizedTest(name = "{0}")
  @MethodSource("selectedSpecs")
  void specsPass(
      String servers, List<String> specs, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
      throws Exception {
    SpecResults results = SpecResults.named("conformance-" + servers);

    if (!results.states().keySet().containsAll(specs)) {
      Duration duration = TestRun.current().duration(SPECS_START_WITHIN, SPECS_START_WITHIN);
      RealNodes.prepareForSpecs(directory)
          .run(
              "conformance.sh",
              duration.plus(MARGIN),
              servers,
              results.directory().toString(),
              Files.write(directory.resolve("specs.txt"), specs).toString(),
              String.valueOf(duration.toSeconds()));
    }

    Map<String, String> states = results.states();
    assertThat(specs)
        .as("specs that failed; see %s, and the logs in %s", results.directory(), directory)
        .filteredOn(
            name -> states.containsKey(name) && !SpecResults.PASSED.equals(states.get(name)))
        .isEmpty();
    assertThat(specs.stream().filter(name -> !states.containsKey(name)).count())
        .as("number of specs that have not run yet; repeat the command to continue")
        .isZero();
  }

  /// Returns the specs that `-Donly` selects for each number of servers.
  static Stream<Arguments> selectedSpecs() throws Exception {
    TestRun run = TestRun.current();
    List<String> runnable = runnableSpecs();
    return Stream.of("one-server", "three-servers")
        .flatMap(
            servers -> {
              List<String> specs =
                  runnable.stream()
                      .filter(name -> run.includes(servers) || run.includes(servers + "/" + name))
                      .toList();
              return specs.isEmpty() ? Stream.empty() : Stream.of(Arguments.of(servers, specs));
            });
  }

  private static List<String> runnableSpecs() throws Exception {
    List<String> command = List.of(GoProgram.SPECS.path().toString(), "-list-tests");
    ProcessResult listed =
        ProcessResult.of(command, ModulePaths.SOURCES, Map.of(), "", Duration.ofMinutes(5));
    List<String> all =
        LISTED_SPEC
            .matcher(listed.out())
            .results()
            .map(spec -> spec.group(1).strip().replaceAll("\\s+", " "))
            .toList();
    List<String> cannotRun =
        Files.readAllLines(RealNodes.SCRIPTS.resolve("cannot-run.txt")).stream()
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .toList();
    List<String> runnable =
        all.stream().filter(name -> cannotRun.stream().noneMatch(name::startsWith)).toList();
    assertThat(all).as(listed.err()).hasSize(publishedSpecs());
    // Kubernetes 1.36 lacks some of these specs.
    int fewest = GoProgram.versionUnderTest().equals("1.36") ? 1 : cannotRun.size();
    assertThat(runnable)
        .as("specs without %s", cannotRun)
        .hasSizeBetween(all.size() - cannotRun.size(), all.size() - fewest);
    return runnable;
  }

  /// Counts the entries in Kubernetes' own list of the Conformance specs.
  private static int publishedSpecs() throws Exception {
    Path list =
        GoProgram.AGNHOST.sourceRoot().resolve("test/conformance/testdata/conformance.yaml");
    return (int)
        Files.readAllLines(list).stream().filter(line -> line.startsWith("- testname:")).count();
  }
}
