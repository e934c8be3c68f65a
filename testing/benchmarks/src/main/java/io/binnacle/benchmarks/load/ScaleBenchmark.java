package io.binnacle.benchmarks.load;

import static io.binnacle.benchmarks.load.Numbers.format;
import static io.binnacle.benchmarks.load.Numbers.number;

import io.binnacle.benchmarks.Flags;
import io.binnacle.benchmarks.load.Workload.Placement;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Takes one server with hollow nodes through the life of a large cluster: load, rest, churn,
/// restart and deletion. It prints each row of a Markdown table as soon as it is known.
public final class ScaleBenchmark {
  private static final Pattern STORE_BYTES =
      Pattern.compile("^binnacle_storage_used_bytes\\S* (\\S+)", Pattern.MULTILINE);

  private final ScaleOptions options;
  private final ServerProcess server;
  private final ExecutorService threads;
  private final NodeReadiness nodes;
  private final Consumer<String> out;

  private ScaleBenchmark(
      ScaleOptions options,
      ServerProcess server,
      ExecutorService threads,
      NodeReadiness nodes,
      Consumer<String> out) {
    this.options = options;
    this.server = server;
    this.threads = threads;
    this.nodes = nodes;
    this.out = out;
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
        ServerProcess server =
            ServerProcess.startWithoutAotCache(
                options.jar(), options.store(), options.jvmFlags(), arguments);
        ApiClient client = server.connect(threads)) {
      NodeReadiness nodes = NodeReadiness.await(client, options.nodes(), deadline);
      out.accept("| Phase | Measurement | Result |");
      out.accept("|---|---|---|");
      ScaleBenchmark benchmark = new ScaleBenchmark(options, server, threads, nodes, out);
      benchmark.row(
          "start",
          format("%,d nodes ready", options.nodes()),
          format("%.1f s", deadline.elapsedSeconds()));
      return benchmark.runPhases();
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

  /// A run takes long, so a failure ends only its phase.
  private boolean runPhase(String name, Phase phase) throws InterruptedException {
    try {
      try (ApiClient client = server.connect(threads)) {
        phase.run(client);
      }
      // After a restart, the server has another port.
      try (ApiClient client = server.connect(threads)) {
        long notReady = nodes.everNotReady(NodeReadiness.list(client));
        row(name, "Nodes that have been NotReady so far", format("%,d", notReady));
      }
      return true;
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      row(name, "Failed", e.toString().replace('\n', ' '));
      return false;
    }
  }

  private void load(ApiClient client) throws Exception {
    Workload workload = options.workload();
    WorkloadDriver driver = new WorkloadDriver(server, client, threads, workload);
    driver.createNamespaces(options.limit());
    try (WriteLatencyProbe bystander = new WriteLatencyProbe(server.connect(threads));
        StatusAgeProbe statuses = new StatusAgeProbe(server, threads, workload)) {
      CpuUsage cpu = new CpuUsage();
      WorkloadDriver.Result result = driver.rollOut(options.limit());
      row(
          "load",
          format(
              "%,d pods of %,d Deployments in %,d namespaces ready",
              workload.pods(), workload.deployments(), workload.namespaces()),
          time(result));
      row("load", "CPU time per pod", number(result.cpuMillisPerPod()) + " ms");
      row("load", "CPU cores", cpu.cores());
      row("load", "Another client's writes, p99", bystander.stop().p99());
      row("load", "Resident memory", mebibytes(server.residentMebibytes()));
      row("load", "Age of a ReplicaSet's status, p99", statuses.await().p99());
    }
  }

  private void rest(ApiClient client) throws IOException, InterruptedException {
    Thread.sleep(options.rest());
    CpuUsage cpu = new CpuUsage();
    Thread.sleep(options.rest());
    row("rest", "CPU cores", cpu.cores());
    memory("rest", client);
  }

  private void memory(String phase, ApiClient client) throws IOException {
    row(phase, "Resident memory", mebibytes(server.residentMebibytes()));
    Matcher bytes = STORE_BYTES.matcher(client.text("/metrics"));
    if (!bytes.find()) {
      throw new IOException("/metrics has no binnacle_storage_used_bytes");
    }
    row(phase, "Store size in use", mebibytes(Double.parseDouble(bytes.group(1)) / (1 << 20)));
    row(phase, "Live heap", mebibytes(server.heapAfterCollection()));
  }

  private void churn() throws IOException, InterruptedException {
    try (PodChurn churn = new PodChurn(server, threads, options.workload())) {
      CpuUsage cpu = new CpuUsage();
      PodChurn.Result result = churn.run(options.churnRate(), options.churn());
      row("churn", format("CPU cores at %,d pods a second", options.churnRate()), cpu.cores());
      row("churn", "Create a pod, p99 (SLO: 1 s)", result.creates().p99());
      row("churn", "Delete a pod, p99 (SLO: 1 s)", result.deletes().p99());
      row("churn", "Get a pod, p99 (SLO: 1 s)", result.gets().p99());
      row(
          "churn",
          format(
              "List a namespace's pods every %d s, p99 (SLO: 5 s)",
              PodChurn.NAMESPACE_LIST_INTERVAL.toSeconds()),
          result.namespaceLists().p99());
      row(
          "churn",
          format(
              "List all pods every %d s, p99 (SLO: 30 s)",
              PodChurn.CLUSTER_LIST_INTERVAL.toSeconds()),
          result.clusterLists().p99());
      row("churn", "Pod startup, p99 (SLO: 5 s)", result.startups().p99());
    }
    try (ApiClient client = server.connect(threads)) {
      memory("churn", client);
    }
  }

  private void restart() throws Exception {
    Deadline stopping = Deadline.after(options.limit());
    boolean exited = server.stop(options.limit());
    row(
        "restart",
        "SIGTERM to exit",
        format(exited ? "%.1f s" : "killed after %.1f s", stopping.elapsedSeconds()));
    Deadline starting = Deadline.after(options.limit());
    server.startAgain(options.limit());
    row("restart", "Start to ready", format("%.1f s", starting.elapsedSeconds()));
    // Needs the Deployment and ReplicaSet controllers, the scheduler and a node.
    Workload probe = new Workload("restarted", 1, 1, 1, Placement.HOLLOW_NODES);
    try (ApiClient client = server.connect(threads)) {
      WorkloadDriver driver = new WorkloadDriver(server, client, threads, probe);
      boolean isReady = driver.rollOut(starting.remaining()).isComplete();
      row(
          "restart",
          "Start to a new Deployment's ready pod",
          format(isReady ? "%.1f s" : "not ready after %.1f s", starting.elapsedSeconds()));
    }
    row("restart", "CPU time until then", format("%.1f s", server.cpuMillis() / 1e3));
  }

  private void delete(ApiClient client) throws InterruptedException {
    try (WriteLatencyProbe bystander = new WriteLatencyProbe(server.connect(threads))) {
      WorkloadDriver.Result result =
          new WorkloadDriver(server, client, threads, options.workload())
              .deleteNamespaces(options.limit());
      row("delete", "All namespaces deleted", time(result));
      row("delete", "CPU time per pod", number(result.cpuMillisPerPod()) + " ms");
      row("delete", "Another client's writes, p99", bystander.stop().p99());
    }
  }

  private static String time(WorkloadDriver.Result result) {
    return result.isComplete()
        ? format("%.1f s", result.seconds())
        : format("timed out: %,d pods in %.1f s", result.pods(), result.seconds());
  }

  private static String mebibytes(double value) {
    return number(value) + " MiB";
  }

  private void row(String phase, String measurement, String result) {
    out.accept("| " + phase + " | " + measurement + " | " + result + " |");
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
