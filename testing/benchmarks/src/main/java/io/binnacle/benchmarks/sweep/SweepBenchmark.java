package io.binnacle.benchmarks.sweep;

import io.binnacle.benchmarks.Flags;
import io.binnacle.benchmarks.ServerSetup;
import io.binnacle.benchmarks.load.ControlPlane;
import io.binnacle.benchmarks.load.Numbers;
import io.binnacle.benchmarks.load.ServerProcess;
import io.binnacle.benchmarks.load.UpstreamCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Runs every task on Binnacle and on its peer in turn, and prints the ratios of their CPU times.
public final class SweepBenchmark {
  private static final String USAGE =
      """
      usage: sweep [--upstream DIR] [--archive DIR | --jar FILE] [--server-flag FLAG]... [--store NAME]
                   [--flag FLAG]... [--database-pid PID] [--tasks REGEX] [--passes 3] [--percent 100]
      Without --upstream, the peer is a second Binnacle, which shows the noise.
      """;

  /// Nothing sends heartbeats for the nodes, so the node lifecycle controller would evict their
  /// pods.
  private static final String CONTROLLERS = "*,-node-lifecycle-controller";

  private SweepBenchmark() {}

  /// @param program the command `binnacle`
  /// @param flags more flags for `binnacle server`
  /// @param database the main process of an external store
  /// @param percent scales the size of every task
  record Options(
      Optional<Path> upstream,
      List<String> program,
      String store,
      List<String> flags,
      Optional<ProcessHandle> database,
      Pattern tasks,
      int passes,
      int percent) {
    static Options parse(String... arguments) {
      return Flags.parse(
          arguments,
          flags -> {
            ServerSetup server = flags.server();
            return new Options(
                flags.programs("--upstream", UpstreamCluster.PROGRAMS),
                flags
                    .path("--archive")
                    .map(ServerProcess::installed)
                    .orElseGet(() -> ServerProcess.java(server.jar(), server.jvmFlags())),
                server.store(),
                flags.all("--flag"),
                flags.text("--database-pid").map(Options::process),
                Pattern.compile(flags.text("--tasks").orElse("")),
                flags.positive("--passes", 3),
                flags.positive("--percent", 100));
          });
    }

    private static ProcessHandle process(String pid) {
      return ProcessHandle.of(Long.parseLong(pid))
          .orElseThrow(() -> new IllegalArgumentException("--database-pid: no process " + pid));
    }
  }

  public static void main(String[] arguments) throws Exception {
    System.exit(
        run(Flags.parseOrExit(arguments, Options::parse, USAGE), System.out::println) ? 0 : 1);
  }

  static List<Task> tasks() {
    return Stream.of(
            RequestTasks.ALL,
            KubeletTasks.ALL,
            new AccessTasks().all(),
            ExtensionTasks.ALL,
            ControllerTasks.ALL,
            EtcdTasks.ALL,
            DashboardTasks.ALL)
        .flatMap(List::stream)
        .toList();
  }

  /// Returns whether all tasks have succeeded. The others are missing from the table.
  static boolean run(Options options, Consumer<String> out) throws Exception {
    Path directory = Files.createTempDirectory("binnacle-sweep-");
    Credentials credentials = Credentials.create(directory);
    ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    try (CalledServices services = new CalledServices(credentials, threads);
        TrialRunner peer =
            new TrialRunner(
                startPeer(options, credentials, services, threads), credentials, services);
        TrialRunner binnacle =
            new TrialRunner(
                startBinnacle(options, "binnacle", credentials, services), credentials, services)) {
      peer.createNodes();
      binnacle.createNodes();
      return sweep(options, peer, binnacle, out);
    } finally {
      threads.shutdownNow();
      ServerProcess.delete(directory);
    }
  }

  private static boolean sweep(
      Options options, TrialRunner peer, TrialRunner binnacle, Consumer<String> out) {
    SweepTable table = new SweepTable();
    Set<Task> failed = new HashSet<>();
    List<Task> chosen =
        tasks().stream().filter(task -> options.tasks().matcher(task.name()).find()).toList();
    for (int number = 1; number <= options.passes(); number++) {
      for (Task task : chosen.stream().filter(each -> !failed.contains(each)).toList()) {
        int size = Math.max(1, task.size() * options.percent() / 100);
        try {
          SweepTable.Pass pass =
              new SweepTable.Pass(cost(peer, task, size), cost(binnacle, task, size));
          table.add(task.name(), pass);
          System.err.println(
              "# pass %d, %s: %s of %s ms"
                  .formatted(
                      number,
                      task.name(),
                      Numbers.number(pass.binnacle().total()),
                      Numbers.number(pass.peer().total())));
        } catch (Exception e) {
          failed.add(task);
          table.remove(task.name());
          System.err.println("# failed: " + task.name() + ": " + e);
        }
      }
    }
    table.lines().forEach(out);
    return failed.isEmpty();
  }

  private static SweepTable.Cost cost(TrialRunner runner, Task task, int size) throws Exception {
    return new SweepTable.Cost(runner.measure(task, size), runner.measure(task, 10 * size));
  }

  private static MeasuredControlPlane startPeer(
      Options options, Credentials credentials, CalledServices services, ExecutorService threads)
      throws Exception {
    if (options.upstream().isEmpty()) {
      return startBinnacle(options, "peer", credentials, services);
    }
    UpstreamCluster.Setup setup =
        new UpstreamCluster.Setup(
            Stream.of("apiserver.crt", "apiserver.key", "tokens.csv")
                .map(credentials::file)
                .toList(),
            credentials.flags("peer", services.url()),
            List.of(
                "--cluster-signing-cert-file=" + credentials.file("ca.crt"),
                "--cluster-signing-key-file=" + credentials.file("ca.key")));
    UpstreamCluster upstream =
        UpstreamCluster.start(options.upstream().get(), threads, Optional.of(CONTROLLERS), setup);
    return new MeasuredControlPlane(
        upstream, upstream.etcdPort(), /* isUpstream= */ true, List.of());
  }

  private static MeasuredControlPlane startBinnacle(
      Options options, String name, Credentials credentials, CalledServices services)
      throws IOException {
    List<String> flags = new ArrayList<>(credentials.flags(name, services.url()));
    int etcdPort = UpstreamCluster.freePort();
    flags.addAll(
        List.of(
            "--etcd-port=" + UpstreamCluster.freePort(),
            "--etcd-insecure-port=" + etcdPort,
            "--store=" + options.store(),
            "--controllers=" + CONTROLLERS,
            "--scheduler",
            "--peer-port=" + UpstreamCluster.freePort(),
            "--token-auth-file=" + credentials.file("tokens.csv"),
            "--tls-cert-file=" + credentials.file("apiserver.crt"),
            "--tls-private-key-file=" + credentials.file("apiserver.key")));
    flags.addAll(options.flags());
    ControlPlane server = ServerProcess.startServer(options.program(), flags);
    List<ProcessHandle> database =
        options.database().stream()
            .flatMap(main -> Stream.concat(Stream.of(main), main.descendants()))
            .toList();
    return new MeasuredControlPlane(server, etcdPort, /* isUpstream= */ false, database);
  }
}
