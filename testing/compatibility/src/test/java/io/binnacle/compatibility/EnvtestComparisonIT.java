package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every test suite for envtest that passes on kube-apiserver and etcd passes on this server.
@Tag(Tier.LONG)
@Tag(Suite.ENVTEST)
class EnvtestComparisonIT {
  private static final List<String> ALL =
      List.of(
          "controller-runtime/pkg/builder",
          "controller-runtime/pkg/cache",
          "controller-runtime/pkg/client",
          "controller-runtime/pkg/client/apiutil",
          "controller-runtime/pkg/cluster",
          "controller-runtime/pkg/controller",
          "controller-runtime/pkg/controller/controllerutil",
          "controller-runtime/pkg/envtest",
          "controller-runtime/pkg/handler",
          "controller-runtime/pkg/internal/controller",
          "controller-runtime/pkg/internal/recorder",
          "controller-runtime/pkg/internal/testing/controlplane",
          "controller-runtime/pkg/manager",
          "controller-runtime/pkg/manager/internal/integration",
          "controller-runtime/pkg/metrics/filters",
          "controller-runtime/pkg/reconcile",
          "controller-runtime/pkg/source",
          "controller-runtime/pkg/webhook",
          "jobset/test/integration/controller",
          "jobset/test/integration/webhook");

  /// Specs that say nothing about the server. One that fails on kube-apiserver would also keep the
  /// rest of its suite from being compared.
  private static final List<String> SKIPPED =
      List.of(
          // JobSet expects an error for an update, but its suite has no webhook that refuses it.
          // kube-apiserver accepts it too, unless the controller happens to write at that moment.
          "Elastic scaling behavior is blocked rejects updates to parallelism",
          // These three run scripts of their own, which are not executable in Go's module cache.
          "when insecure serving is set, on a binary that supports it",
          "when insecureserving is disabled, on binaries with (an|no) insecure-port flag");

  /// Where the managers of several suites serve metrics. If the port is in use, the manager ends,
  /// and a spec of `internal/controller` waits forever for its election.
  private static final int METRICS_PORT = 8080;

  private static final String ROW = "%-55s %-28s %s%n";
  private static final int STARTS = 5;

  @TempDir Path folder;

  @Test
  void testsThatPassOnKubeApiserverPassHere() throws Exception {
    assertThatCode(
            () -> new ServerSocket(METRICS_PORT, 1, InetAddress.getLoopbackAddress()).close())
        .as("the suites need the port %d", METRICS_PORT)
        .doesNotThrowAnyException();
    List<String> suites = ALL.stream().filter(TestRun.current()::includes).toList();
    assertThat(suites).isNotEmpty();
    EnvtestAssets theirs = EnvtestAssets.ofKubernetes(folder.resolve("kubernetes"));
    EnvtestAssets ours = EnvtestAssets.ofJar(folder.resolve("binnacle"));
    System.out.printf(ROW, "", theirs.name(), ours.name());
    System.out.printf(ROW, "Environment.Start(), median", start(theirs), start(ours));
    List<String> worse = new ArrayList<>();
    for (String path : suites) {
      GoProgram suite = GoProgram.suite(path);
      Outcome there = Outcome.of(suite, theirs);
      Outcome here = Outcome.of(suite, ours);
      System.out.printf(ROW, path, there, here);
      if (there.passed() && !here.passed()) {
        worse.add(path + ": " + here.log());
      }
    }
    assertThat(worse).isEmpty();
  }

  private static String start(EnvtestAssets assets) throws Exception {
    List<String> command = List.of(GoProgram.ENVTEST.path().toString(), String.valueOf(STARTS));
    ProcessResult ended = assets.run(assets.folder(), command, Map.of());
    assertThat(ended.status()).as(ended.err()).isZero();
    List<Long> taken = ended.out().lines().map(Long::valueOf).sorted().toList();
    return taken.get(STARTS / 2) + " ms";
  }

  /// @param log the file with all that the suite printed
  private record Outcome(boolean passed, long passes, long failures, Duration took, Path log) {
    private static final Pattern PASSES = Pattern.compile("(\\d+) Passed|(?m)^--- PASS");
    private static final Pattern FAILURES = Pattern.compile("(\\d+) Failed|(?m)^--- FAIL");

    static Outcome of(GoProgram suite, EnvtestAssets assets) throws Exception {
      Path program = suite.path();
      long begin = System.nanoTime();
      ProcessResult ended =
          assets.run(suite, Map.of(), "-ginkgo.skip=" + String.join("|", SKIPPED));
      Duration took = Duration.ofNanos(System.nanoTime() - begin);
      Path log = program.resolveSibling(program.getFileName() + "." + assets.name() + ".txt");
      Files.writeString(log, ended.out() + ended.err());
      return new Outcome(
          ended.status() == 0, count(PASSES, ended), count(FAILURES, ended), took, log);
    }

    /// Ginkgo counts its specs itself; the tests beside them count one each.
    private static long count(Pattern pattern, ProcessResult ended) {
      return pattern
          .matcher(ended.out())
          .results()
          .mapToLong(found -> found.group(1) == null ? 1 : Long.parseLong(found.group(1)))
          .sum();
    }

    @Override
    public String toString() {
      return "%d passed, %d failed, %d s".formatted(passes, failures, took.toSeconds());
    }
  }
}
