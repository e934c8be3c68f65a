package io.binnacle.benchmarks.load;

import static io.binnacle.benchmarks.load.Numbers.format;
import static io.binnacle.benchmarks.load.Numbers.number;

import io.binnacle.benchmarks.Flags;
import io.binnacle.benchmarks.load.ComparisonTable.Column;
import io.binnacle.benchmarks.load.ControlPlaneHost.Hosted;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;

/// Measures what a control plane costs in a host that runs many, each with all controllers and a
/// hollow node.
public final class ControlPlanesBenchmark {
  private static final String FIRST_REQUEST = "/api/v1/namespaces/default";
  private static final String CREATE = "Create, until the first request succeeds, ms";
  private static final String RESIDENT = "Resident memory for each further control plane, MiB";
  private static final String IDLE_CPU = "CPU time of each idle control plane, ms per second";

  private final ControlPlanesOptions options;
  private final ControlPlaneHost host;
  private final ExecutorService threads;
  private final Column results;

  /// A control plane that has answered a request.
  ///
  /// @param callMillis how long the call of the control API took
  /// @param requestMillis how long the request took, with its TLS handshake
  private record Used(Hosted plane, double callMillis, double requestMillis) {}

  private ControlPlanesBenchmark(
      ControlPlanesOptions options,
      ControlPlaneHost host,
      ExecutorService threads,
      Column results) {
    this.options = options;
    this.host = host;
    this.threads = threads;
    this.results = results;
  }

  public static void main(String[] arguments) throws Exception {
    run(
        Flags.parseOrExit(arguments, ControlPlanesOptions::parse, ControlPlanesOptions.USAGE),
        System.out::println);
  }

  static void run(ControlPlanesOptions options, Consumer<String> out) throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool();
        ComparisonTable table = new ComparisonTable(options.upstream().isPresent(), out)) {
      if (options.upstream().isPresent()) {
        try (ControlPlane peer =
            UpstreamCluster.withControllers(options.upstream().get(), threads, "*")) {
          table.upstream().add(CREATE, (double) peer.startTime().toMillis());
          table.upstream().add(IDLE_CPU, idleCpu(options, peer::cpuMillis));
          table.upstream().add(RESIDENT, peer.residentMebibytes());
        }
      }
      try (ControlPlaneHost host = ControlPlaneHost.start(options.jar(), options.jvmFlags())) {
        new ControlPlanesBenchmark(options, host, threads, table.binnacle()).measure();
      }
    }
  }

  private void measure() throws Exception {
    // First, because it also gives the JIT compiler the time that it needs.
    if (options.only().contains("cycles")) {
      measureCycles();
    }
    if (options.only().contains("create")) {
      List<Used> created = sample("Create", host::create);
      results.add(CREATE, untilFirstRequest(created));
    }
    if (options.only().contains("fork")) {
      measureForks();
    }
    if (options.only().contains("idle")) {
      measureIdle();
    }
  }

  /// Compares the host after a tenth of the cycles with the host after all of them.
  private void measureCycles() throws Exception {
    int first = Math.ceilDiv(options.cycles(), 10);
    for (int done = 1; done <= options.cycles(); done++) {
      host.delete(use(host::create).plane());
      if (done == first || done == options.cycles()) {
        results.addText(format("After %,d created and deleted", done), usage());
      }
    }
  }

  private String usage() throws IOException {
    return format(
        "%s MiB of heap, %s MiB resident, %d threads, %d open files",
        number(ProcessUsage.heapAfterCollection(host.process())),
        number(ProcessUsage.residentMebibytes(host.process())),
        count("task"),
        count("fd"));
  }

  private long count(String procDirectory) throws IOException {
    try (Stream<Path> entries =
        Files.list(Path.of("/proc", Long.toString(host.process().pid()), procDirectory))) {
      return entries.count();
    }
  }

  private void measureForks() throws Exception {
    Hosted parent = host.create();
    if (options.crds().isPresent()) {
      try (Stream<Path> files = Files.list(options.crds().get())) {
        for (Path file : files.filter(name -> name.toString().endsWith(".yaml")).toList()) {
          host.load(parent, file);
        }
      }
    }
    host.awaitQuiescence(parent);
    String title = options.crds().isPresent() ? "Fork with CRDs" : "Fork";
    List<Used> forks = sample(title, () -> host.fork(parent));
    results.add(title + ", ms", new Samples(forks.stream().map(Used::callMillis).toList()));
    results.add(title + ", until the first request succeeds, ms", untilFirstRequest(forks));
    host.delete(parent);
  }

  /// Starts control planes in turn, and reports their CPU time, which includes the work that
  /// continues after the first request.
  private List<Used> sample(String title, Callable<Hosted> start) throws Exception {
    useInTurn(start);
    double before = cpuMillis();
    List<Used> measured = useInTurn(start);
    results.add(title + ", settle and delete, CPU ms", (cpuMillis() - before) / measured.size());
    return measured;
  }

  private List<Used> useInTurn(Callable<Hosted> start) throws Exception {
    List<Used> all = new ArrayList<>();
    for (int i = 0; i < options.samples(); i++) {
      Used used = use(start);
      host.awaitQuiescence(used.plane());
      host.delete(used.plane());
      all.add(used);
    }
    return all;
  }

  private static Samples untilFirstRequest(List<Used> all) {
    return new Samples(all.stream().map(one -> one.callMillis() + one.requestMillis()).toList());
  }

  private void measureIdle() throws Exception {
    double heap = ProcessUsage.heapAfterCollection(host.process());
    TimeUnit.SECONDS.sleep(options.rest().toSeconds());
    double resident = ProcessUsage.residentMebibytes(host.process());
    for (int i = 0; i < options.idle(); i++) {
      host.awaitQuiescence(use(host::create).plane());
    }
    double cpu = idleCpu(options, this::cpuMillis);
    double residentAfter = ProcessUsage.residentMebibytes(host.process());
    results.add(RESIDENT, (residentAfter - resident) / options.idle());
    results.add(
        "Live heap for each further control plane, MiB",
        (ProcessUsage.heapAfterCollection(host.process()) - heap) / options.idle());
    results.add(IDLE_CPU, cpu / options.idle());
    results.addText(
        format("%,d idle control planes", options.idle()),
        format("%s CPU cores, %s MiB resident", number(cpu / 1e3), number(residentAfter)));
  }

  /// Waits for the processes to settle, and returns the CPU milliseconds that they then use in a
  /// second.
  private static double idleCpu(ControlPlanesOptions options, DoubleSupplier cpuMillis)
      throws InterruptedException {
    long seconds = options.rest().toSeconds();
    TimeUnit.SECONDS.sleep(seconds);
    double before = cpuMillis.getAsDouble();
    TimeUnit.SECONDS.sleep(seconds);
    return (cpuMillis.getAsDouble() - before) / seconds;
  }

  /// Does not time the creation of the client, which is not the server's work.
  private Used use(Callable<Hosted> start) throws Exception {
    long called = System.nanoTime();
    Hosted plane = start.call();
    double callMillis = millisSince(called);
    try (ApiClient client = plane.connect(threads)) {
      long sent = System.nanoTime();
      client.drain(FIRST_REQUEST);
      return new Used(plane, callMillis, millisSince(sent));
    }
  }

  private static double millisSince(long nanoTime) {
    return (System.nanoTime() - nanoTime) / 1e6;
  }

  private double cpuMillis() {
    return ProcessUsage.cpuMillis(host.process());
  }
}
