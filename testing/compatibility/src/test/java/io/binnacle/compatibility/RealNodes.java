package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.ProcessResult;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Runs the scripts that create a cluster with real kubelets and containers; see `nodes/README.md`.
final class RealNodes {
  static final Path SCRIPTS = ModulePaths.SOURCES.resolve("nodes");

  private static final Path CACHE = ModulePaths.GO_PROGRAMS.resolveSibling("nodes");
  private static final Duration HELPERS_FINISH_WITHIN = Duration.ofMinutes(15);

  private static final List<GoProgram> FOR_CLUSTERS =
      List.of(
          GoProgram.KUBECTL,
          GoProgram.KUBEADM,
          GoProgram.REAL_KUBELET,
          GoProgram.KUBE_PROXY,
          GoProgram.COREDNS);

  private static final List<GoProgram> FOR_SPECS =
      List.of(
          GoProgram.SPECS,
          GoProgram.AGNHOST,
          GoProgram.NO_NEW_PRIVILEGES,
          GoProgram.SAMPLE_API_SERVER,
          GoProgram.ETCD);

  private final Path directory;
  private final String path;

  private RealNodes(Path directory, List<GoProgram> programs) throws Exception {
    Stream.of("apt-get", "gcc", "ip", "nsenter", "openssl", "unshare")
        .forEach(tool -> new Tool(tool, "real nodes").require());
    this.directory = directory;
    this.path = GoProgram.linkAll(programs, directory) + File.pathSeparator + System.getenv("PATH");
  }

  /// Builds what every cluster needs.
  ///
  /// @param directory an empty directory for the state and logs of one cluster
  static RealNodes prepare(Path directory) throws Exception {
    RealNodes nodes = new RealNodes(directory, FOR_CLUSTERS);
    nodes.runHelper("prepare.sh", CACHE.toString(), "cluster");
    return nodes;
  }

  /// Like [#prepare], and also builds the Conformance specs and their images.
  static RealNodes prepareForSpecs(Path directory) throws Exception {
    RealNodes nodes =
        new RealNodes(directory, Stream.concat(FOR_CLUSTERS.stream(), FOR_SPECS.stream()).toList());
    Path kubernetes = GoProgram.AGNHOST.sourceFolder().resolve("../../..").normalize();
    nodes.runHelper("prepare.sh", CACHE.toString(), "cluster");
    nodes.runHelper("prepare.sh", CACHE.toString(), "specs", kubernetes.toString());
    return nodes;
  }

  /// Runs a script that creates a cluster, and asserts that it succeeds. No process, namespace or
  /// cgroup outlives this call.
  void run(String script, Duration within, String... arguments) throws Exception {
    List<String> binnacle = JarServer.command();
    binnacle.addAll(1, IsolatedScript.jvmOptions());
    Map<String, String> environment =
        Map.of(
            "PATH",
            path,
            "CACHE",
            CACHE.toString(),
            "BINNACLE",
            String.join(" ", binnacle),
            "BINNACLE_FAST_START",
            "false");
    try {
      assertSucceeded(
          script,
          new IsolatedScript(SCRIPTS.resolve(script), environment)
              .run(List.of(arguments), directory, within));
    } finally {
      runHelper("remove-cgroups.sh");
    }
  }

  private void runHelper(String script, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of(SCRIPTS.resolve(script).toString()));
    command.addAll(List.of(arguments));
    assertSucceeded(
        script,
        ProcessResult.of(command, directory, Map.of("PATH", path), "", HELPERS_FINISH_WITHIN));
  }

  private void assertSucceeded(String script, ProcessResult result) {
    assertThat(result.status())
        .as("%s in %s:%n%s%s", script, directory, result.out(), result.err())
        .isZero();
  }
}
