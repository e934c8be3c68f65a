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

  private static final List<GoProgram> FOR_OPERATORS =
      List.of(
          GoProgram.HELM,
          GoProgram.CERT_MANAGER_CONTROLLER,
          GoProgram.CERT_MANAGER_WEBHOOK,
          GoProgram.CERT_MANAGER_CA_INJECTOR,
          GoProgram.METRICS_SERVER,
          GoProgram.OPERATOR);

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
    return prepareWith(List.of(), directory);
  }

  /// Like [#prepare], and also builds the Conformance specs and their images.
  static RealNodes prepareForSpecs(Path directory) throws Exception {
    RealNodes nodes = prepareWith(FOR_SPECS, directory);
    nodes.runHelper(
        "prepare.sh", CACHE.toString(), "specs", GoProgram.AGNHOST.sourceRoot().toString());
    return nodes;
  }

  /// Like [#prepare], and also builds Helm and the images for `operators.sh`.
  static RealNodes prepareForOperators(Path directory) throws Exception {
    RealNodes nodes = prepareWith(FOR_OPERATORS, directory);
    nodes.runHelper("prepare.sh", CACHE.toString(), "operators");
    return nodes;
  }

  /// Like [#prepare], and also builds Konnectivity, Helm and the images for `konnectivity.sh`.
  static RealNodes prepareForKonnectivity(Path directory) throws Exception {
    RealNodes nodes =
        prepareWith(
            List.of(
                GoProgram.KONNECTIVITY_SERVER,
                GoProgram.KONNECTIVITY_AGENT,
                GoProgram.HELM,
                GoProgram.METRICS_SERVER,
                GoProgram.OPERATOR),
            directory);
    nodes.runHelper("prepare.sh", CACHE.toString(), "konnectivity");
    return nodes;
  }

  /// Like [#prepare], and also builds containerd 2 and the file system for `guest.sh`.
  static RealNodes prepareForGuest(Path directory) throws Exception {
    Stream.of("mkfs.ext4", "mmdebstrap", "qemu-system-x86_64")
        .forEach(tool -> new Tool(tool, "a virtual machine").require());
    RealNodes nodes = prepareWith(GoProgram.CONTAINERD, directory);
    nodes.runHelper("prepare-guest.sh", CACHE.toString());
    return nodes;
  }

  /// Like [#prepare], and also builds Helm and an image of the jar for `chart.sh`.
  static RealNodes prepareForChart(Path directory) throws Exception {
    RealNodes nodes = prepareWith(List.of(GoProgram.HELM), directory);
    nodes.runHelper(
        "prepare.sh",
        CACHE.toString(),
        "chart",
        System.getProperty("java.home"),
        JarServer.jar().toString());
    return nodes;
  }

  /// Like [#prepare], and also builds these programs.
  static RealNodes prepareWith(List<GoProgram> programs, Path directory) throws Exception {
    RealNodes nodes =
        new RealNodes(directory, Stream.concat(FOR_CLUSTERS.stream(), programs.stream()).toList());
    nodes.runHelper("prepare.sh", CACHE.toString(), "cluster");
    return nodes;
  }

  /// Runs a script that creates a cluster, and asserts that it succeeds. No process, namespace or
  /// cgroup outlives this call.
  void run(String script, Duration within, String... arguments) throws Exception {
    List<String> binnacle = IsolatedScript.binnacleCommand();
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

  /// Runs a script on nodes of one Kubernetes version, whatever `-Dkubernetes` says. Its arguments
  /// are a directory with the programs of a newer version, and one with the images of that version.
  static void runUpgrade(Path directory, String script, Duration within, String from, String to)
      throws Exception {
    RealNodes older = ofRelease(from, directory);
    older.runHelper("prepare.sh", CACHE.toString(), "cluster");
    Path home = directory.resolve(to);
    String images = CACHE.resolve(to).toString();
    ofRelease(to, home).runHelper("prepare.sh", images, "cluster");
    older.run(script, within, home.resolve("programs").toString(), images);
  }

  private static RealNodes ofRelease(String version, Path directory) throws Exception {
    return new RealNodes(
        directory, FOR_CLUSTERS.stream().map(each -> each.inRelease(version)).toList());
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
