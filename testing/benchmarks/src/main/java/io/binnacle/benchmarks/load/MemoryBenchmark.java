package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;

/// Starts the built jar, stores objects in it, and measures the heap that they take after a full
/// collection, and the memory of its process after a load.
public final class MemoryBenchmark {
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final int CLIENTS = 8;
  private static final int SMALL_BYTES = 1_600;
  private static final int LARGE_BYTES = 500_000;
  private static final int UPDATED_BYTES = 900_000;

  /// The size of a stored ConfigMap without its data: `metadata` with `managedFields`.
  private static final int METADATA_BYTES = 380;

  /// Longer than the server keeps decoded objects that are not used.
  private static final int IDLE_SECONDS = 21;

  private static final double BYTES_PER_MIB = 1 << 20;

  private final MemoryOptions options;
  private final Report report = new Report();
  private final ExecutorService threads;

  private MemoryBenchmark(MemoryOptions options, ExecutorService threads) {
    this.options = options;
    this.threads = threads;
  }

  public static void main(String[] arguments) throws Exception {
    MemoryOptions options = Flags.parseOrExit(arguments, MemoryOptions::parse, MemoryOptions.USAGE);
    System.out.print(run(options));
  }

  /// Measures everything and returns the results as a Markdown table.
  static String run(MemoryOptions options) throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      MemoryBenchmark memory = new MemoryBenchmark(options, threads);
      if (options.includes("small")) {
        memory.measureObjects(options.objects(), SMALL_BYTES, "1.6");
      }
      if (options.includes("large")) {
        memory.measureObjects(options.largeObjects(), LARGE_BYTES, "0.6");
      }
      if (options.includes("updates")) {
        memory.measureUpdates();
      }
      if (options.includes("resident")) {
        memory.measureResident();
      }
      return memory.report.table();
    }
  }

  private ServerProcess start() throws IOException {
    return ServerProcess.start(
        options.jar(),
        options.store(),
        options.jvmFlags(),
        List.of("--controllers", options.controllers()));
  }

  private List<ApiClient> connect(ServerProcess server)
      throws IOException, GeneralSecurityException {
    SSLContext tls = AdminTlsContext.of(server.kubeconfig());
    return IntStream.range(0, CLIENTS)
        .mapToObj(_ -> new ApiClient(tls, server.address(), threads))
        .toList();
  }

  /// Stores ConfigMaps and lists all of them once, as every informer does.
  private void measureObjects(int count, int size, String target) throws Exception {
    try (ServerProcess server = start()) {
      List<ApiClient> clients = connect(server);
      try {
        double empty = server.heapAfterCollection();
        double stored = createConfigMaps(clients, count, size) / BYTES_PER_MIB;
        double written = idleHeap(server);
        clients.getFirst().drain(CONFIG_MAPS);
        double listed = idleHeap(server);
        report.addValue(
            "heap for a stored byte, %,d objects of %s KB; after a LIST; MiB in all (stored, empty)"
                .formatted(count, Report.number(size / 1e3)),
            Report.target(target),
            "%s; %s; %s (%s, %s)"
                .formatted(
                    Report.number((written - empty) / stored),
                    Report.number((listed - empty) / stored),
                    Report.number(listed),
                    Report.number(stored),
                    Report.number(empty)));
      } finally {
        clients.forEach(ApiClient::close);
      }
    }
  }

  /// Returns the number of stored bytes.
  private long createConfigMaps(List<ApiClient> clients, int count, int size) throws Exception {
    AtomicInteger next = new AtomicInteger();
    LongAdder bytes = new LongAdder();
    List<Future<?>> futures = new ArrayList<>();
    for (ApiClient client : clients) {
      futures.add(
          threads.submit(
              () -> {
                for (int i = next.getAndIncrement(); i < count; i = next.getAndIncrement()) {
                  bytes.add(client.send("POST", CONFIG_MAPS, configMap(i, i, size)).length());
                }
              }));
    }
    for (Future<?> future : futures) {
      future.get();
    }
    return bytes.sum();
  }

  private void measureUpdates() throws Exception {
    try (ServerProcess server = start()) {
      List<ApiClient> clients = connect(server);
      try {
        ApiClient client = clients.getFirst();
        client.send("POST", CONFIG_MAPS, configMap(0, 0, UPDATED_BYTES));
        double before = server.heapAfterCollection();
        for (int i = 1; i <= options.updates(); i++) {
          client.send("PUT", CONFIG_MAPS + "/map-0", configMap(0, i, UPDATED_BYTES));
        }
        report.addValue(
            "heap that %,d updates of an object of 900 KB leave behind, MiB"
                .formatted(options.updates()),
            Report.target("20"),
            Report.number(idleHeap(server) - before));
      } finally {
        clients.forEach(ApiClient::close);
      }
    }
  }

  private void measureResident() throws Exception {
    String upstream = "";
    if (options.kubeApiServer().isPresent()) {
      try (KubeApiServer server = KubeApiServer.start(options.kubeApiServer().get())) {
        upstream = resident(server.connector(threads)::get, server::residentMebibytes);
      }
    }
    try (ServerProcess server = start()) {
      SSLContext tls = AdminTlsContext.of(server.kubeconfig());
      report.addValue(
          "memory of the process after a load and a minute of rest (before the rest), MiB",
          Report.target("half").andUpstream(upstream),
          resident(() -> new ApiClient(tls, server.address(), threads), server::residentMebibytes));
    }
  }

  private String resident(Callable<ApiClient> connect, Callable<Double> mebibytes)
      throws Exception {
    ResidentMemoryLoad.Result result = new ResidentMemoryLoad(connect, threads).measure(mebibytes);
    return "%s (%s)".formatted(Report.number(result.rested()), Report.number(result.loaded()));
  }

  /// Returns the heap in use, in MiB, after some seconds without requests.
  private static double idleHeap(ServerProcess server) throws IOException, InterruptedException {
    TimeUnit.SECONDS.sleep(IDLE_SECONDS);
    // Some memory is freed only by the collection after the one that finds it unused, for example
    // that of mapped files.
    return Math.min(server.heapAfterCollection(), server.heapAfterCollection());
  }

  private static String configMap(int number, int seed, int size) {
    StringBuilder text = new StringBuilder(size);
    Random random = new Random(seed);
    while (text.length() < size - METADATA_BYTES) {
      text.append(Integer.toHexString(random.nextInt())).append(' ');
    }
    return """
    {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"map-%d"},"data":{"text":"%s"}}\
    """
        .formatted(number, text);
  }
}
