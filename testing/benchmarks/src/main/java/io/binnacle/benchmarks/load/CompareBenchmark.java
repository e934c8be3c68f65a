package io.binnacle.benchmarks.load;

import static io.binnacle.benchmarks.load.Numbers.format;

import io.binnacle.benchmarks.Flags;
import io.binnacle.benchmarks.load.ComparisonTable.Column;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Compares Binnacle with upstream Kubernetes in one run, and prints the table of the benchmarks
/// page.
public final class CompareBenchmark {
  /// Nothing sends heartbeats for static nodes, so this controller would evict their pods.
  private static final String CONTROLLERS = "*,-node-lifecycle-controller";

  private static final Duration SETTLE_LIMIT = Duration.ofSeconds(20);
  private static final double IDLE_CPU_MILLIS_PER_SECOND = 300;

  private final CompareOptions options;
  private final ExecutorService threads;
  private final ComparisonTable table;

  private CompareBenchmark(CompareOptions options, ExecutorService threads, ComparisonTable table) {
    this.options = options;
    this.threads = threads;
    this.table = table;
  }

  public static void main(String[] arguments) throws Exception {
    CompareOptions options =
        Flags.parseOrExit(arguments, CompareOptions::parse, CompareOptions.USAGE);
    System.exit(run(options, System.out::println) ? 0 : 1);
  }

  /// Returns false if a part failed. A part that reaches its time limit has not failed.
  static boolean run(CompareOptions options, Consumer<String> out) throws InterruptedException {
    try (ExecutorService threads = Executors.newCachedThreadPool();
        ComparisonTable table = new ComparisonTable(options.upstream().isPresent(), out)) {
      boolean succeeded = true;
      for (Part part : new CompareBenchmark(options, threads, table).parts()) {
        try {
          part.run();
        } catch (InterruptedException e) {
          throw e;
        } catch (Exception e) {
          // A run takes long, so a failure ends only its part.
          e.printStackTrace();
          succeeded = false;
        }
      }
      return succeeded;
    }
  }

  private interface Part {
    void run() throws Exception;
  }

  private List<Part> parts() {
    List<Part> parts = new ArrayList<>();
    if (includes("start")) {
      parts.add(this::measureStarts);
    }
    boolean hasPods = Stream.of("pods", "anti-affinity", "delete").anyMatch(this::includes);
    if (hasPods || includes("requests")) {
      parts.add(() -> ServerProcess.awaitAotCache(options.server()));
    }
    if (includes("requests")) {
      parts.add(() -> LoadBenchmark.measure(options.requests(), threads, table));
    }
    if (hasPods) {
      options.upstream().ifPresent(programs -> parts.add(() -> measureUpstreamPods(programs)));
      parts.add(this::measureBinnaclePods);
    }
    return parts;
  }

  private boolean includes(String part) {
    return options.only().contains(part);
  }

  private void measureStarts() throws Exception {
    Starts theirs = new Starts();
    Starts ours = new Starts();
    Starts installed = new Starts();
    for (int i = 0; i < options.starts(); i++) {
      if (options.upstream().isPresent()) {
        theirs.measure(() -> UpstreamCluster.apiServer(options.upstream().get(), threads));
      }
      if (options.archive().isPresent()) {
        installed.measure(
            () ->
                ServerProcess.startFromArchive(options.archive().get(), options.server().store()));
      }
      ours.measure(() -> ServerProcess.startWithoutAotCache(options.server(), List.of()));
    }
    if (options.archive().isPresent()) {
      addStarts("First start from the archive", theirs, installed);
    }
    addStarts("First start", theirs, ours);
  }

  private void addStarts(String row, Starts theirs, Starts ours) {
    if (options.upstream().isPresent()) {
      theirs.addTo(table.upstream(), row);
    }
    ours.addTo(table.binnacle(), row);
  }

  private static final class Starts {
    private final List<Double> seconds = new ArrayList<>();
    private final List<Double> cpuSeconds = new ArrayList<>();

    void measure(Callable<ControlPlane> start) throws Exception {
      try (ControlPlane server = start.call()) {
        cpuSeconds.add(server.cpuMillis() / 1e3);
        seconds.add(server.startTime().toMillis() / 1e3);
      }
    }

    void addTo(Column column, String row) {
      column.add(row + ", s", new Samples(seconds));
      column.add(row + ", CPU s", new Samples(cpuSeconds));
    }
  }

  private void measureUpstreamPods(Path programs) throws Exception {
    try (ControlPlane server = UpstreamCluster.withControllers(programs, threads, CONTROLLERS)) {
      measurePods(server, table.upstream());
    }
  }

  private void measureBinnaclePods() throws Exception {
    List<String> arguments = List.of("--nodes=0", "--controllers=" + CONTROLLERS);
    try (ControlPlane server = ServerProcess.start(options.server(), arguments)) {
      measurePods(server, table.binnacle());
    }
  }

  private void measurePods(ControlPlane server, Column column) throws Exception {
    try (ApiClient client = server.connect(threads)) {
      Workload workload = options.workload();
      WorkloadDriver driver = new WorkloadDriver(server, client, threads, workload);
      Workload first = options.firstWorkload();
      settle(server);
      double cpuBefore = server.cpuMillis();
      createNodes(client);
      column.add(
          format("Create the first %,d nodes after startup, CPU ms per node", options.nodes()),
          (server.cpuMillis() - cpuBefore) / options.nodes());
      driver.createNamespaces(options.limit());
      settle(server);
      add(
          column,
          format("Create and bind the first %,d pods", first.pods()),
          new WorkloadDriver(server, client, threads, first).rollOut(options.limit()));
      settle(server);
      add(
          column,
          format("Create and bind %,d more pods on %,d nodes", workload.pods(), options.nodes()),
          driver.rollOut(options.limit()));
      column.add(
          format("Resident memory with %,d pods, MiB", first.pods() + workload.pods()),
          server.residentMebibytes());
      if (includes("anti-affinity")) {
        Workload apart = options.antiAffinityWorkload();
        settle(server);
        add(
            column,
            format("Add %,d pods with required anti-affinity", apart.pods()),
            new WorkloadDriver(server, client, threads, apart).rollOut(options.limit()));
      }
      if (includes("delete")) {
        settle(server);
        add(column, "Delete all their namespaces", driver.deleteNamespaces(options.limit()));
      }
    }
  }

  private static void add(Column column, String work, WorkloadDriver.Result result) {
    if (result.isComplete()) {
      column.add(work + ", s", result.seconds());
    } else {
      column.addText(
          work + ", s", format("timed out: %,d pods in %.0f", result.pods(), result.seconds()));
    }
    if (result.pods() > 0) {
      column.add(work + ", CPU ms per pod", result.cpuMillisPerPod());
    }
  }

  private void createNodes(ApiClient client) throws InterruptedException {
    Deadline deadline = Deadline.after(options.limit());
    BulkRequests requests = new BulkRequests(client, deadline);
    requests.forEach(
        options.nodes(),
        i -> {
          requests.create("/api/v1/nodes", node(i));
          // Admission taints a new node as not ready, and the disabled controller would undo that.
          deadline.await(
              () -> {
                client.mergePatch("/api/v1/nodes/node-" + i, "{\"spec\":{\"taints\":null}}");
                return true;
              });
        });
    if (deadline.hasPassed()) {
      throw new IllegalStateException("timed out creating the nodes");
    }
  }

  private static String node(int number) {
    return """
    {"metadata":{"name":"node-%1$d","labels":{"kubernetes.io/hostname":"node-%1$d",\
    "topology.kubernetes.io/zone":"zone-%2$d"}},"status":{"capacity":%3$s,"allocatable":%3$s,\
    "conditions":[{"type":"Ready","status":"True"}]}}\
    """
        .formatted(number, number % 3, "{\"cpu\":\"32\",\"memory\":\"256Gi\",\"pods\":\"110\"}");
  }

  /// Lets the previous work finish, such as writing Events, so that the next row does not count it.
  private static void settle(ControlPlane server) throws InterruptedException {
    Deadline deadline = Deadline.after(SETTLE_LIMIT);
    double before;
    do {
      before = server.cpuMillis();
      Thread.sleep(Duration.ofSeconds(1));
    } while (server.cpuMillis() - before > IDLE_CPU_MILLIS_PER_SECOND && !deadline.hasPassed());
  }
}
