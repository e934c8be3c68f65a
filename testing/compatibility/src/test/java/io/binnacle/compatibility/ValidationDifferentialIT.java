package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.compatibility.differential.ObservedServer;
import io.binnacle.compatibility.differential.ValidationComparison;
import io.binnacle.distribution.server.Served;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The objects in the tables of Kubernetes' unit tests get the same responses from Binnacle as from
/// kube-apiserver, whose coverage shows which errors were compared. See `validation/README.md`.
@Tag(Tier.LONG)
@Tag(Suite.VALIDATION)
class ValidationDifferentialIT {
  private static final Duration TESTS_END_WITHIN = Duration.ofMinutes(15);

  /// These tests have no tables, and would change the coverage from run to run.
  private static final String WITH_RANDOM_OBJECTS = "Fuzz|TestSchemaHasDefaults";

  private final String version = GoProgram.versionUnderTest();
  private final Path reports = Checkout.resolve("testing/compatibility/target/validation");

  @TempDir Path ours;
  @TempDir Path theirs;

  @Test
  void objectsOfKubernetesUnitTestsGetTheResponsesThatTheyGetFromKubernetes() throws Exception {
    Path copies = LinkedTests.build("./seeds/prepare", "seeds-" + version);
    Path seeds = gatherSeeds(copies);
    Path counters = Files.createDirectory(theirs.resolve("coverage"));
    long different;
    try (Served binnacle =
            ObservedServer.startBinnacle(ours, ValidationComparison.FLAGS.toArray(String[]::new));
        RealEtcd etcd = RealEtcd.readyWithoutSyncs(theirs);
        Served kubernetes = kubeApiServer(etcd, counters)) {
      ValidationComparison comparison = new ValidationComparison(binnacle, kubernetes);

      different = comparison.run(seeds, TestRun.current()::includes);

      comparison.save(reports);
      // Go writes the counters when the program exits.
      kubernetes.stop();
    }
    Path profile = reports.resolve("coverage.txt");
    LinkedTests.run("go", "tool", "covdata", "textfmt", "-i=" + counters, "-o=" + profile);
    ValidationCoverage coverage =
        new ValidationCoverage(
            profile, copies, ModulePaths.SOURCES.resolve("validation/unreachable.txt"));
    coverage.save(reports);
    System.out.println(coverage.row(version));
    assertThat(different).as("responses that differ; see the report above").isZero();
  }

  /// Runs Kubernetes' tests, and returns the file of the objects that they have used.
  private Path gatherSeeds(Path copies) throws Exception {
    Path seeds = theirs.resolve("seeds.jsonl");
    String program = copies.resolve("tests").toString();
    for (String tested : LinkedTests.run(program).lines().toList()) {
      ProcessResult ended =
          ProcessResult.of(
              List.of(program, "-test.parallel=1", "-test.skip=" + WITH_RANDOM_OBJECTS),
              copies.resolve("k8s.io").resolve(tested),
              Map.of("PACKAGE", tested, "SEEDS", seeds.toString()),
              "",
              TESTS_END_WITHIN);
      assertThat(ended.status()).as("%s: %s%s", tested, ended.out(), ended.err()).isZero();
    }
    return seeds;
  }

  private Served kubeApiServer(RealEtcd etcd, Path counters) throws Exception {
    List<String> flags = new ArrayList<>(ObservedServer.flags(theirs));
    flags.add("--allow-privileged");
    flags.addAll(ValidationComparison.FLAGS);
    List<String> program =
        List.of("env", "GOCOVERDIR=" + counters, GoProgram.COVERED_API_SERVER.path().toString());
    return KubeApiServer.ready(program, theirs.resolve("server"), List.of(etcd.endpoint()), flags);
  }
}
