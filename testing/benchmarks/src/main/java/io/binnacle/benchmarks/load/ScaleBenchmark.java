package io.binnacle.benchmarks.load;

import static io.binnacle.benchmarks.load.Numbers.format;
import static io.binnacle.benchmarks.load.Numbers.mebibytes;
import static io.binnacle.benchmarks.load.Numbers.number;

import io.binnacle.benchmarks.Flags;
import io.binnacle.benchmarks.load.Workload.Placement;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/// Takes one server with hollow nodes through the life of a large cluster: load, rest, churn,
/// restart and deletion. It prints each row of a Markdown table as soon as it is known.
public final class ScaleBenchmark {
  private final ScaleOptions options;
  private final ServerProcess server;
  private final ExecutorService threads;
  private final NodeReadiness nodes;
  private final PhaseTable table;

  private ScaleBenchmark(
      ScaleOptions options,
      ServerProcess server,
      ExecutorService threads,
      NodeReadiness nodes,
      PhaseTable table) {
    this.options = options;
    this.server = server;
    this.threads = threads;
    this.nodes = nodes;
    this.table = table;
  }

  public static void main(String[] arguments) throws Exception {
    ScaleOptions options = Flags.parseOrExit(arguments, ScaleOptions::parse, ScaleOptions.USAGE);
    System.exit(run(options, System.out::println) ? 0 : 1);
  }

  /// Returns false if a phase failed. A phase that reaches its time limit has not failed.
  static boolean run(ScaleOptions options, Consumer<String> out) throws Exception {
    List<String> arguments = List.of("--nodes=" + options.nodes());
    Deadline deadline = Deadline.after(options.limit());
    try (ExecutorService threads = Executors.newCachedThreadPool();
        ServerProcess server = ServerProcess.startWithoutAotCache(options.server(), arguments);
        ApiClient client = server.connect(threads)) {
      NodeReadiness nodes = NodeReadiness.await(client, options.nodes(), deadline);
      PhaseTable table = new PhaseTable(out);
      table.row(
          "start",
          format("%,d nodes ready", options.nodes()),
          format("%.1f s", deadline.elapsedSeconds()));
      return new ScaleBenchmark(options, server, threads, nodes, table).runPhases();
    }
  }

  private interface Phase {
    void run(ApiClient client) throws Exception;
  }

  private boolean runPhases() throws InterruptedException {
    boolean succeeded = runPhase("load", this::load);
    succeeded &= !options.only().contains("rest") || runPhase("rest", this::rest);
    succeeded &= !options.only().contains("churn") || runPhase("churn", _ -> churn());
    succeeded &= !options.only().contains("restart") || runPhase("restart", _ -> restart());
    succeeded &= !options.only().contains("delete") || runPhase("delete", this::delete);
    return succeeded;
  }

  private boolean runPhase(String name, Phase phase) throws InterruptedException {
    return table.run(
        name,
        () -> {
          try (ApiClient client = server.connect(threads)) {
            phase.run(client);
          }
          // After a restart, the server has another port.
          try (ApiClient client = server.connect(threads)) {
            long notReady = nodes.everNotReady(NodeReadiness.list(client));
            table.row(name, "Nodes that have been NotReady so far", format("%,d", notReady));
          }
        });
  }

  private void load(ApiClient client) throws Exception {
    Workload workload = options.workload();
    WorkloadDriver driver = new WorkloadDriver(server::cpuMillis, client, threads, workload);
    driver.createNamespaces(options.limit());
    double allocatedBefore = ServerProcess.allocatedBytes(client);
    try (WriteLatencyProbe bystander = new WriteLatencyProbe(server.connect(threads));
        StatusAgeProbe statuses = new StatusAgeProbe(server, threads, workload)) {
      CpuUsage cpu = new CpuUsage();
      WorkloadDriver.Result result = driver.rollOut(options.limit());
      table.row(
          "load",
          format(
              "%,d pods of %,d Deployments in %,d namespaces ready",
              workload.pods(), workload.deployments(), workload.namespaces()),
          time(result));
      table.row("load", "CPU time per pod", number(result.cpuMillisPerPod()) + " ms");
      table.row("load", "CPU cores", cpu.cores());
      table.row("load", "Another client's writes, p99", bystander.stop().p99());
      double allocated = ServerProcess.allocatedBytes(client) - allocatedBefore;
      table.row("load", "Allocated per pod", number(result.kilobytesPerPod(allocated)) + " KB");
      table.row("load", "Resident memory", mebibytes(server.residentMebibytes()));
      table.row("load", "Age of a ReplicaSet's status, p99", statuses.await().p99());
    }
  }

  private void rest(ApiClient client) throws IOException, InterruptedException {
    Thread.sleep(options.rest());
    CpuUsage cpu = new CpuUsage();
    Thread.sleep(options.rest());
    table.row("rest", "CPU cores", cpu.cores());
    memory("rest", client);
  }

  private void memory(String phase, ApiClient client) throws IOException {
    table.row(phase, "Resident memory", mebibytes(server.residentMebibytes()));
    double data = ServerProcess.storeMebibytes(client);
    table.row(phase, "Store size in use", mebibytes(data));
    table.row(phase, "Disk per byte in use", server.diskUsage().comparedWith(data));
    table.row(phase, "Live heap", mebibytes(server.heapAfterCollection()));
  }

  private void churn() throws IOException, InterruptedException {
    try (PodChurn churn = new PodChurn(server, threads, options.workload())) {
      CpuUsage cpu = new CpuUsage();
      PodChurn.Result result = churn.run(options.churnRate(), options.churn());
      table.row(
          "churn", format("CPU cores at %,d pods a second", options.churnRate()), cpu.cores());
      table.row("churn", "Create a pod, p99 (SLO: 1 s)", result.creates().p99());
      table.row("churn", "Delete a pod, p99 (SLO: 1 s)", result.deletes().p99());
      table.row("churn", "Get a pod, p99 (SLO: 1 s)", result.gets().p99());
      table.row(
          "churn",
          format(
              "List a namespace's pods every %d s, p99 (SLO: 5 s)",
              PodChurn.NAMESPACE_LIST_INTERVAL.toSeconds()),
          result.namespaceLists().p99());
      table.row(
          "churn",
          format(
              "List all pods every %d s, p99 (SLO: 30 s)",
              PodChurn.CLUSTER_LIST_INTERVAL.toSeconds()),
          result.clusterLists().p99());
      table.row("churn", "Pod startup, p99 (SLO: 5 s)", result.startups().p99());
    }
    try (ApiClient client = server.connect(threads)) {
      memory("churn", client);
    }
  }

  private void restart() throws Exception {
    Deadline stopping = Deadline.after(options.limit());
    boolean exited = server.stop(options.limit());
    table.row(
        "restart",
        "SIGTERM to exit",
        format(exited ? "%.1f s" : "killed after %.1f s", stopping.elapsedSeconds()));
    Deadline starting = Deadline.after(options.limit());
    server.startAgain(options.limit());
    table.row("restart", "Start to ready", format("%.1f s", starting.elapsedSeconds()));
    // Needs the Deployment and ReplicaSet controllers, the scheduler and a node.
    Workload probe = Workload.of("restarted", 1, Placement.HOLLOW_NODES);
    try (ApiClient client = server.connect(threads)) {
      WorkloadDriver driver = new WorkloadDriver(server::cpuMillis, client, threads, probe);
      boolean isReady = driver.rollOut(starting.remaining()).isComplete();
      table.row(
          "restart",
          "Start to a new Deployment's ready pod",
          format(isReady ? "%.1f s" : "not ready after %.1f s", starting.elapsedSeconds()));
    }
    table.row("restart", "CPU time until then", format("%.1f s", server.cpuMillis() / 1e3));
  }

  private void delete(ApiClient client) throws InterruptedException {
    try (WriteLatencyProbe bystander = new WriteLatencyProbe(server.connect(threads))) {
      WorkloadDriver.Result result =
          new WorkloadDriver(server::cpuMillis, client, threads, options.workload())
              .deleteNamespaces(options.limit());
      table.row("delete", "All namespaces deleted", time(result));
      table.row("delete", "CPU time per pod", number(result.cpuMillisPerPod()) + " ms");
      table.row("delete", "Another client's writes, p99", bystander.stop().p99());
    }
  }

  private static String time(WorkloadDriver.Result result) {
    return result.isComplete()
        ? format("%.1f s", result.seconds())
        : format("timed out: %,d pods in %.1f s", result.pods(), result.seconds());
  }

  /// The CPU usage since this was created. The benchmark's own shows whether it slowed the server.
  private final class CpuUsage {
    private final long startNanos = System.nanoTime();
    private final double serverMillis = server.cpuMillis();
    private final long ownMillis = ownMillis();

    String cores() {
      double millis = (System.nanoTime() - startNanos) / 1e6;
      return format(
          "%.2f (benchmark: %.2f)",
          (server.cpuMillis() - serverMillis) / millis, (ownMillis() - ownMillis) / millis);
    }

    private static long ownMillis() {
      return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toMillis();
    }
  }
}
