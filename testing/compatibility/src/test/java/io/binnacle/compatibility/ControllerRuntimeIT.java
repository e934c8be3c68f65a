package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.Arrangements;
import io.binnacle.distribution.server.Served;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/// controller-runtime: managers, reconcilers, caches, indices, apply, leader election. The cases
/// are in `go/newest/controllers`.
@ExtendWith(ServerPool.Resolver.class)
@Tag(Tier.FULL)
@Tag(Suite.CLIENTS)
class ControllerRuntimeIT {
  private static final Duration ENDS_WITHIN = Duration.ofMinutes(5);

  /// The packages whose own tests the suite `controller-runtime` runs. `clients` runs the first.
  private static final List<String> PACKAGES =
      List.of(
          "source",
          "client",
          "client/apiutil",
          "cache",
          "controller",
          "controller/controllerutil",
          "cluster",
          "handler",
          "manager",
          "manager/internal/integration",
          "internal/recorder",
          "internal/controller",
          "builder",
          "envtest");

  /// The specs of the first line race: they expect that an informer has not synced when they look
  /// at a cancelled context. The second wants a server without the objects of the one before. The
  /// third needs admission by a webhook.
  private static final String SKIPPED =
      "Cache test .*(informer.* to be cancelled|error when context is cancelled)"
          + "|without deadlock controller warmup not enabled"
          + "|reject create request for webhook";

  /// Needs a server without aggregated discovery.
  private static final String SKIPPED_WITHOUT_GINKGO = "/aggregatedDiscovery=false";

  /// Without it the suites give an informer a single second to synchronise.
  private static final String HOLDS_WITHIN = "1m";

  @TempDir Path folder;

  @ParameterizedTest
  @Arrangements(usual = "raft-mapdb")
  void everyCasePasses(Arrangement arrangement, ServerPool servers) throws Exception {
    Path program = GoProgram.CONTROLLERS.path();
    String kubeconfig = servers.of(arrangement).kubeconfig().toString();
    Cases.atLeast(25).pass(List.of(program.toString()), folder, Map.of("KUBECONFIG", kubeconfig));
  }

  /// Each suite has a server of its own: suites take it for granted that they are alone.
  @ParameterizedTest
  @Arrangements(usual = "memory")
  @Tag(Tier.LONG)
  @Tag(Suite.CONTROLLER_RUNTIME)
  void itsOwnSuitesPass(Arrangement arrangement) throws Exception {
    TestRun run = TestRun.current();
    List<String> suites =
        run.isSuite(Suite.CONTROLLER_RUNTIME)
            ? PACKAGES.stream().filter(run::includes).toList()
            : PACKAGES.subList(0, 1);
    assertThat(suites).isNotEmpty();
    for (String suite : suites) {
      GoProgram program = GoProgram.controllerRuntimeSuite(suite);
      Path home = Files.createTempDirectory(folder, "server");
      try (Served server = arrangement.start(home)) {
        ProcessResult ended =
            ProcessResult.of(
                List.of(
                    program.path().toString(),
                    "-test.skip=" + SKIPPED_WITHOUT_GINKGO,
                    "-ginkgo.no-color",
                    "-ginkgo.skip=" + SKIPPED),
                program.sourceFolder(),
                Map.of(
                    "KUBECONFIG",
                    server.kubeconfig().toString(),
                    "USE_EXISTING_CLUSTER",
                    "true",
                    "GOMEGA_DEFAULT_EVENTUALLY_TIMEOUT",
                    HOLDS_WITHIN),
                "",
                ENDS_WITHIN);
        assertThat(ended.out()).as(suite).contains("Passed | 0 Failed").contains("\nPASS");
        assertThat(ended.status()).as("%s: %s", suite, ended.out()).isZero();
      }
    }
  }
}
