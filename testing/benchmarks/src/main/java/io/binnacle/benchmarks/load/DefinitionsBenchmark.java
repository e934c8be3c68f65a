package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;

/// Starts the built jar and measures what CustomResourceDefinitions cost it: the time until their
/// kinds are served, heap, and time at the next start; and what the creation of a custom resource
/// costs.
public final class DefinitionsBenchmark {
  private static final String DEFINITIONS =
      "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final int RESOURCE_CLIENTS = 16;
  private static final long POLL_MILLIS = 10;
  private static final long SERVED_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(5);
  private static final int MAX_COLLECTIONS = 20;

  /// The heap is settled when a collection changes it by no more than this fraction.
  private static final double SETTLED_CHANGE = 0.005;

  private final DefinitionsOptions options;
  private final Report report;
  private final ExecutorService threads;

  private DefinitionsBenchmark(DefinitionsOptions options, Report report, ExecutorService threads) {
    this.options = options;
    this.report = report;
    this.threads = threads;
  }

  public static void main(String[] arguments) throws Exception {
    DefinitionsOptions options =
        Flags.parseOrExit(arguments, DefinitionsOptions::parse, DefinitionsOptions.USAGE);
    System.out.print(run(options));
  }

  /// Measures everything and returns the results as a Markdown table.
  static String run(DefinitionsOptions options) throws Exception {
    Report report = new Report();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      DefinitionsBenchmark definitions = new DefinitionsBenchmark(options, report, threads);
      if (options.includes("serve")) {
        definitions.measureServing();
      }
      if (options.includes("create")) {
        definitions.measureCustomResources();
      }
      if (options.includes("start")) {
        definitions.measureStarts();
      }
    }
    return report.table();
  }

  private ServerProcess start() throws IOException {
    return ServerProcess.start(options.jar(), options.store(), options.jvmFlags());
  }

  private List<ApiClient> connect(ServerProcess server, int count)
      throws IOException, GeneralSecurityException {
    SSLContext tls = AdminTlsContext.of(server.kubeconfig());
    return IntStream.range(0, count)
        .mapToObj(_ -> new ApiClient(tls, server.address(), threads))
        .toList();
  }

  private void measureServing() throws Exception {
    int count = options.definitions();
    try (ServerProcess server = start()) {
      List<ApiClient> clients = connect(server, options.clients());
      try {
        double empty = settledHeap(server, clients.getFirst());
        double cpu = server.cpuMillis();
        long began = System.nanoTime();
        List<Creation> creations = createDefinitions(clients, count);
        double wall = secondsSince(began);
        double used = (server.cpuMillis() - cpu) / 1e3;
        report.addValue(
            "definition served after its creation, %,d by %d clients: median, p99, worst, s"
                .formatted(count, clients.size()),
            Report.target("1.0 at worst"),
            quantiles(creations, Creation::secondsUntilServed));
        report.addValue(
            "the same with the request that creates it",
            Report.target(""),
            quantiles(creations, Creation::totalSeconds));
        report.addValue(
            "all %,d definitions served, wall s (CPU s)".formatted(count),
            Report.target("60"),
            "%s (%s)".formatted(Report.number(wall), Report.number(used)));
        double withDefinitions = settledHeap(server, clients.getFirst());
        createConfigMaps(clients, count);
        double withConfigMaps = settledHeap(server, clients.getFirst());
        double definition = (withDefinitions - empty) / count;
        double configMap = (withConfigMaps - withDefinitions) / count;
        report.addValue(
            "heap of a definition less that of a ConfigMap of the same size, MiB (each)",
            Report.target("0.5"),
            "%s (%s, %s)"
                .formatted(
                    Report.number(definition - configMap),
                    Report.number(definition),
                    Report.number(configMap)));
      } finally {
        clients.forEach(ApiClient::close);
      }
    }
  }

  /// Returns the heap in use, in MiB, when further collections no longer reduce it: the server may
  /// still be working after the requests. Each collection follows a snapshot of the store, since
  /// large values stay in the heap until a snapshot contains them.
  private static double settledHeap(ServerProcess server, ApiClient client)
      throws IOException, InterruptedException {
    double heap = server.heapAfterCollection();
    for (int i = 1; i < MAX_COLLECTIONS; i++) {
      client.status("POST", "/binnacle/defragment", "");
      TimeUnit.SECONDS.sleep(1);
      double next = server.heapAfterCollection();
      if (Math.abs(next - heap) <= SETTLED_CHANGE * heap) {
        return next;
      }
      heap = next;
    }
    return heap;
  }

  /// How long the creation of a definition took.
  ///
  /// @param requestSeconds from the request that creates it to its response
  /// @param secondsUntilServed from that response to the one that lists the objects of the new kind
  record Creation(double requestSeconds, double secondsUntilServed) {
    double totalSeconds() {
      return requestSeconds + secondsUntilServed;
    }
  }

  /// Returns the median, the 99th percentile and the maximum.
  private static String quantiles(List<Creation> creations, ToDoubleFunction<Creation> seconds) {
    double[] sorted = creations.stream().mapToDouble(seconds).sorted().toArray();
    return "%s, %s, %s"
        .formatted(
            Report.number(sorted[sorted.length / 2]),
            Report.number(sorted[sorted.length * 99 / 100]),
            Report.number(sorted[sorted.length - 1]));
  }

  private List<Creation> createDefinitions(List<ApiClient> clients, int count)
      throws InterruptedException, ExecutionException {
    return inParallel(
        clients,
        count,
        client ->
            number ->
                createDefinition(
                    client, GeneratedDefinition.json(number), GeneratedDefinition.path(number)));
  }

  /// Creates a definition and waits until its kind is served.
  ///
  /// @param path the path of the definition's objects
  static Creation createDefinition(ApiClient client, String definition, String path) {
    long began = System.nanoTime();
    client.send("POST", DEFINITIONS, definition);
    double requestSeconds = secondsSince(began);
    awaitServed(client, path);
    return new Creation(requestSeconds, secondsSince(began) - requestSeconds);
  }

  private static void awaitServed(ApiClient client, String path) {
    long began = System.nanoTime();
    for (int status = client.status(path); status != 200; status = client.status(path)) {
      if (System.nanoTime() - began > SERVED_TIMEOUT_NANOS) {
        throw new IllegalStateException("GET " + path + ": " + status);
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
    }
  }

  private void createConfigMaps(List<ApiClient> clients, int count)
      throws InterruptedException, ExecutionException {
    inParallel(
        clients,
        count,
        client ->
            number -> {
              // Without characters that JSON escapes, so that the sizes are equal.
              String text = GeneratedDefinition.json(number).replace('"', '\'').replace('\\', '/');
              return client.send(
                  "POST",
                  CONFIG_MAPS,
                  """
                  {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"map-%d"},\
                  "data":{"text":"%s"}}\
                  """
                      .formatted(number, text));
            });
  }

  /// Runs the work for all numbers below `count`. The clients work in parallel, each on one number
  /// at a time.
  private <T> List<T> inParallel(
      List<ApiClient> clients, int count, Function<ApiClient, IntFunction<T>> work)
      throws InterruptedException, ExecutionException {
    AtomicInteger next = new AtomicInteger();
    List<Future<List<T>>> futures = new ArrayList<>();
    for (ApiClient client : clients) {
      IntFunction<T> clientWork = work.apply(client);
      futures.add(
          threads.submit(
              () -> {
                List<T> results = new ArrayList<>();
                for (int number; (number = next.getAndIncrement()) < count; ) {
                  results.add(clientWork.apply(number));
                }
                return results;
              }));
    }
    List<T> results = new ArrayList<>();
    for (Future<List<T>> future : futures) {
      results.addAll(future.get());
    }
    return results;
  }

  private void measureCustomResources() throws Exception {
    Samples samples;
    try (ServerProcess server = start()) {
      List<ApiClient> clients = connect(server, RESOURCE_CLIENTS);
      try {
        samples = CustomResourceLoad.measure(clients, server::cpuMillis, options.timing());
      } finally {
        clients.forEach(ApiClient::close);
      }
    }
    String work = "create of a custom resource of 4 KiB with 20 CEL rules, 16 clients";
    if (options.kubeApiServer().isEmpty()) {
      report.addCost(work, Report.target("1.0"), samples);
      return;
    }
    Samples upstream = measureKubeApiServer(options.kubeApiServer().get());
    report.addCost(
        work, Report.target("1.0").andUpstream(Report.number(upstream.median())), samples);
    report.addValue(
        "the same, as a part of kube-apiserver's processor time",
        Report.target("0.33").andUpstream("1"),
        Report.number(samples.median() / upstream.median()));
  }

  private Samples measureKubeApiServer(Path program) throws Exception {
    try (KubeApiServer server = KubeApiServer.start(program)) {
      List<ApiClient> clients = new ArrayList<>();
      try {
        for (int i = 0; i < RESOURCE_CLIENTS; i++) {
          clients.add(server.connector(threads).get());
        }
        return CustomResourceLoad.measure(clients, server::cpuMillis, options.timing());
      } finally {
        clients.forEach(ApiClient::close);
      }
    }
  }

  private void measureStarts() throws Exception {
    List<Double> emptyStarts = new ArrayList<>();
    List<Double> fullStarts = new ArrayList<>();
    try (ServerProcess empty = start()) {
      empty.stop();
      try (ServerProcess full = start()) {
        List<ApiClient> clients = connect(full, options.clients());
        try {
          createDefinitions(clients, options.stored());
        } finally {
          clients.forEach(ApiClient::close);
        }
        full.stop();
        // In turns, so that other programs slow down both equally.
        for (int i = 0; i < options.starts(); i++) {
          emptyStarts.add(restart(empty, CONFIG_MAPS));
          fullStarts.add(restart(full, GeneratedDefinition.path(options.stored() - 1)));
        }
      }
    }
    double emptySeconds = median(emptyStarts);
    double fullSeconds = median(fullStarts);
    report.addValue(
        "start with %,d definitions less that without, until objects are listed, s (each)"
            .formatted(options.stored()),
        Report.target("1.0"),
        "%s (%s, %s)"
            .formatted(
                Report.number(fullSeconds - emptySeconds),
                Report.number(fullSeconds),
                Report.number(emptySeconds)));
  }

  /// Starts the server again, lists the objects of the path and stops the server.
  ///
  /// @return the seconds from the start to the response
  private double restart(ServerProcess server, String path)
      throws IOException, GeneralSecurityException {
    server.restart();
    long ready = System.nanoTime();
    try (ApiClient client = connect(server, 1).getFirst()) {
      awaitServed(client, path);
      return server.startTime().toNanos() / 1e9 + secondsSince(ready);
    } finally {
      server.stop();
    }
  }

  private static double median(List<Double> values) {
    return values.stream().sorted().toList().get(values.size() / 2);
  }

  private static double secondsSince(long began) {
    return (System.nanoTime() - began) / 1e9;
  }
}
