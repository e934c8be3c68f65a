package io.binnacle.benchmarks.load;

import static io.binnacle.benchmarks.load.Numbers.format;
import static io.binnacle.benchmarks.load.Numbers.mebibytes;
import static io.binnacle.benchmarks.load.Numbers.number;

import io.binnacle.benchmarks.Flags;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/// Fills one server with ConfigMaps, and measures what the data costs: memory, disk space, and the
/// time to list it and to restart.
public final class CapacityBenchmark {
  /// Disk space per byte of data at which `rest` stops waiting: two snapshots with their overhead.
  private static final double SETTLED_DISK_RATIO = 2.3;

  private static final Duration DISK_POLL = Duration.ofSeconds(1);

  private final CapacityOptions options;
  private final ServerProcess server;
  private final ExecutorService threads;
  private final PhaseTable table;
  private final GeneratedConfigMaps configMaps = new GeneratedConfigMaps();

  private CapacityBenchmark(
      CapacityOptions options, ServerProcess server, ExecutorService threads, PhaseTable table) {
    this.options = options;
    this.server = server;
    this.threads = threads;
    this.table = table;
  }

  public static void main(String[] arguments) throws Exception {
    CapacityOptions options =
        Flags.parseOrExit(arguments, CapacityOptions::parse, CapacityOptions.USAGE);
    ServerProcess.awaitAotCache(options.server());
    System.exit(run(options, System.out::println) ? 0 : 1);
  }

  /// Returns false if a phase failed. A load that the server stops accepting has not failed.
  static boolean run(CapacityOptions options, Consumer<String> out) throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool();
        ServerProcess server = ServerProcess.start(options.server(), options.serverArguments())) {
      return new CapacityBenchmark(options, server, threads, new PhaseTable(out)).runPhases();
    }
  }

  private boolean runPhases() throws InterruptedException {
    boolean succeeded;
    try (ApiClient client = server.connect(threads)) {
      succeeded = table.run("load", () -> load(client));
      succeeded &= runIfSelected("list", () -> list(client));
      succeeded &= runIfSelected("pages", () -> pages(client));
      succeeded &= runIfSelected("rest", () -> rest(client));
    }
    succeeded &= runIfSelected("restart", this::restart);
    return succeeded;
  }

  private boolean runIfSelected(String name, PhaseTable.Phase phase) throws InterruptedException {
    return !options.only().contains(name) || table.run(name, phase);
  }

  private void load(ApiClient client) throws IOException, InterruptedException {
    int count =
        Math.toIntExact(Math.ceilDiv(options.dataBytes(), GeneratedConfigMaps.OBJECT_BYTES));
    Cost cost = new Cost();
    Optional<String> stopped = configMaps.create(client, count, Deadline.after(options.limit()));
    table.row(
        "load",
        format("ConfigMaps of 5 KB accepted, of %,d", count),
        format("%,d", configMaps.count()) + stopped.map(reason -> ", then " + reason).orElse(""));
    cost.report("load", "Time to create them");
    double data = ServerProcess.storeMebibytes(client);
    table.row("load", "Store size in use", mebibytes(data));
    table.row("load", "Disk per byte in use", server.diskUsage().comparedWith(data));
    memory("load");
    sample("load", client);
  }

  private void list(ApiClient client) throws IOException {
    Cost cost = new Cost();
    configMaps.list(client);
    cost.report("list", "List all in one response");
    memory("list");
  }

  private void pages(ApiClient client) throws IOException {
    Cost cost = new Cost();
    configMaps.checkPages(client);
    cost.report(
        "pages", format("List and check all, in pages of %d", GeneratedConfigMaps.PAGE_OBJECTS));
    memory("pages");
  }

  private void rest(ApiClient client) throws IOException, InterruptedException {
    double data = ServerProcess.storeMebibytes(client);
    Deadline deadline = Deadline.after(options.rest());
    DiskUsage disk = server.diskUsage();
    while (disk.mebibytes() / data >= SETTLED_DISK_RATIO && !deadline.hasPassed()) {
      Thread.sleep(DISK_POLL);
      disk = server.diskUsage();
    }
    table.row("rest", "Time without requests", format("%.1f s", deadline.elapsedSeconds()));
    table.row("rest", "Disk per byte in use", disk.comparedWith(data));
    memory("rest");
  }

  private void restart() throws IOException {
    Deadline stopping = Deadline.after(options.limit());
    boolean exited = server.stop(options.limit());
    table.row(
        "restart",
        "SIGTERM to exit",
        format(exited ? "%.1f s" : "killed after %.1f s", stopping.elapsedSeconds()));
    server.startAgain(options.limit());
    table.row("restart", "Start to ready", format("%.1f s", server.startTime().toMillis() / 1e3));
    table.row("restart", "CPU time until then", format("%.1f s", server.cpuMillis() / 1e3));
    try (ApiClient client = server.connect(threads)) {
      sample("restart", client);
    }
    memory("restart");
  }

  private void memory(String phase) throws IOException {
    table.row(phase, "Resident memory", mebibytes(server.residentMebibytes()));
    table.row(phase, "Live heap", mebibytes(server.heapAfterCollection()));
  }

  private void sample(String phase, ApiClient client) {
    table.row(phase, "ConfigMaps read and checked", format("%,d", configMaps.checkSample(client)));
  }

  /// The time and the server's CPU time since this was created.
  private final class Cost {
    private final long startNanos = System.nanoTime();
    private final double startCpuMillis = server.cpuMillis();

    void report(String phase, String measurement) {
      table.row(phase, measurement, format("%.1f s", (System.nanoTime() - startNanos) / 1e9));
      double millis = server.cpuMillis() - startCpuMillis;
      table.row(phase, "CPU time per object", number(millis / configMaps.count()) + " ms");
    }
  }
}
