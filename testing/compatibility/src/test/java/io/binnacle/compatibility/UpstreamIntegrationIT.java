package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.compatibility.UpstreamTestList.Verdict;
import io.binnacle.compatibility.UpstreamTestProgram.Case;
import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Kubernetes' integration tests have the results that `integration/exceptions.txt` lists. `-Donly`
/// is a pattern for `PACKAGE/TEST`.
@Tag(Tier.LONG)
class UpstreamIntegrationIT {
  private static final Pattern IGNORED_FLAG = Pattern.compile("--([\\w-]+)=.* has no effect here");

  /// The function that starts a test's server sets these, whether or not the test needs them.
  private static final Set<String> FLAGS_OF_EVERY_TEST =
      Set.of("peer-ca-file", "runtime-config-emulation-forward-compatible");

  private final String version = GoProgram.versionUnderTest();

  @TempDir Path folder;

  /// The rows of the reference page. A package belongs to the first that matches.
  private enum Area {
    CUSTOM_RESOURCES("apiextensions-apiserver", "apiextensions.*"),
    ENCRYPTION("Encryption at rest", "controlplane/transformation"),
    SCHEDULER("Scheduler and DRA", "scheduler.*|volumescheduling|dra(/.*)?"),
    CONTROLLERS(
        "Controllers",
        "controllermanager|cronjob|daemonset|deployment|disruption|endpoints|endpointslice|garbagecollector|job|namespace|node|podautoscaler|podgc|quota|replicaset|replicationcontroller|staleness|statefulset|storageversionmigrator|ttlcontroller|volume"),
    API_SERVER("API server", ".*");

    final String title;
    final String packages;

    Area(String title, String packages) {
      this.title = title;
      this.packages = packages;
    }

    static Area of(Case test) {
      return Stream.of(values())
          .filter(area -> test.group().matches(area.packages))
          .findFirst()
          .orElseThrow();
    }
  }

  @Test
  @Tag(Suite.INTEGRATION)
  void binnacleFailsExactlyTheListedTests() throws Exception {
    UpstreamTestProgram program = UpstreamTestProgram.build(version);
    UpstreamTestList list = UpstreamTestList.read(version);
    List<Case> all = program.cases();
    assertThat(list.names()).isSubsetOf(all.stream().map(Case::toString).toList());

    List<String> host = JarServer.command();
    host.addAll(1, List.of("-Xmx3g", "-XX:-UsePerfData"));
    host.addAll(List.of("envtest", "--"));
    List<Case> portable =
        chosen(all, list).filter(test -> list.of(test) != Verdict.NOT_PORTABLE).toList();
    Path outputs = program.run(portable, "binnacle", host);

    assertResults(portable, outputs, test -> list.of(test) == Verdict.PASSES);
    assertThat(Files.readAllLines(Checkout.resolve("docs/reference/kubernetes-tests.md")))
        .containsAll(rows(all, list));
  }

  /// A test is portable if it passes with upstream's own programs in the place of Binnacle.
  @Test
  @Tag(Suite.INTEGRATION_UPSTREAM)
  void kubernetesFailsExactlyTheTestsThatAreNotPortable() throws Exception {
    UpstreamTestProgram program = UpstreamTestProgram.build(version);
    UpstreamTestList list = UpstreamTestList.read(version);
    Path programs =
        GoProgram.linkAll(
            List.of(
                GoProgram.ETCD,
                GoProgram.API_SERVER,
                GoProgram.CONTROLLER_MANAGER,
                GoProgram.SCHEDULER),
            folder);
    List<Case> tests = chosen(program.cases(), list).toList();

    Path outputs =
        program.run(tests, "kubernetes", List.of("env", "KUBEBUILDER_ASSETS=" + programs));

    assertResults(tests, outputs, test -> list.of(test) != Verdict.NOT_PORTABLE);
  }

  private static Stream<Case> chosen(List<Case> all, UpstreamTestList list) {
    return all.stream()
        .filter(test -> list.of(test) != Verdict.VARIES)
        .filter(test -> TestRun.current().includes(test.toString()));
  }

  private static void assertResults(List<Case> tests, Path outputs, Predicate<Case> shouldPass)
      throws IOException {
    List<String> surprises = new ArrayList<>();
    for (Case test : tests) {
      boolean passes =
          hasPassed(
              test, Files.readString(outputs.resolve(test + ".txt"), StandardCharsets.ISO_8859_1));
      if (passes != shouldPass.test(test)) {
        surprises.add(test + (passes ? " passes" : " fails"));
      }
    }
    assertThat(surprises).as("results that differ from exceptions.txt; see %s", outputs).isEmpty();
  }

  /// A test has not passed if it started no program, or if a program ignored one of its flags.
  private static boolean hasPassed(Case test, String output) {
    return output.contains("\n--- PASS: " + test.name() + " ")
        && output.contains("outside: exit status 0")
        && output.contains("outside: starting kube-apiserver")
        && IGNORED_FLAG
            .matcher(output)
            .results()
            .allMatch(flag -> FLAGS_OF_EVERY_TEST.contains(flag.group(1)));
  }

  private List<String> rows(List<Case> all, UpstreamTestList list) {
    List<String> rows = new ArrayList<>();
    for (Area area : Area.values()) {
      rows.add(
          row(
              area.title,
              all.stream().filter(test -> Area.of(test) == area).map(list::of).toList()));
    }
    rows.add(row("**All**", all.stream().map(list::of).toList()));
    return rows;
  }

  private String row(String title, List<Verdict> verdicts) {
    int passed = Collections.frequency(verdicts, Verdict.PASSES);
    int failed = Collections.frequency(verdicts, Verdict.FAILS);
    return "| %s | %s | %d | %d | %d |"
        .formatted(version, title, passed, failed, verdicts.size() - passed - failed);
  }
}
