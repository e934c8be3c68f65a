package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;

/// Starts the built jar, sends it requests as many clients would, and reports how much processor
/// time each operation costs the server. It fails only when requests fail, not when results are
/// slow.
public final class LoadBenchmark {
  private static final String PODS = "/api/v1/namespaces/default/pods";
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final int CLIENTS = 16;

  /// The distance between the counters of two clients. With a cache line each, the clients do not
  /// slow each other down.
  private static final int INTS_PER_CACHE_LINE = 16;

  private final LoadOptions options;
  private final ServerProcess server;
  private final Report report;
  private final ClosedLoop loop;
  private final List<ApiClient> clients;
  private final Supplier<List<ApiClient>> watchConnections;

  private LoadBenchmark(
      LoadOptions options,
      ServerProcess server,
      Report report,
      List<ApiClient> clients,
      Supplier<List<ApiClient>> watchConnections) {
    this.options = options;
    this.server = server;
    this.report = report;
    this.loop = new ClosedLoop(server::cpuMillis, options.timing());
    this.clients = clients;
    this.watchConnections = watchConnections;
  }

  public static void main(String[] arguments)
      throws IOException, GeneralSecurityException, InterruptedException {
    LoadOptions options = Flags.parseOrExit(arguments, LoadOptions::parse, LoadOptions.USAGE);
    System.out.print(run(options));
  }

  /// Measures everything and returns the results as a Markdown table.
  static String run(LoadOptions options)
      throws IOException, GeneralSecurityException, InterruptedException {
    Report report = new Report();
    try (ServerProcess server =
            ServerProcess.start(options.jar(), options.store(), options.jvmFlags());
        ExecutorService threads = Executors.newCachedThreadPool()) {
      report.addValue(
          "start to the ready line, wall s (CPU s)",
          Report.target("1.0").andUpstream("2.9-3.9 (2.8)"),
          "%s (%s)"
              .formatted(
                  Report.number(server.startTime().toMillis() / 1e3),
                  Report.number(server.cpuMillis() / 1e3)));
      SSLContext tls = AdminTlsContext.of(server.kubeconfig());
      List<ApiClient> clients = connections(CLIENTS, tls, server, threads);
      try {
        new LoadBenchmark(
                options,
                server,
                report,
                clients,
                () -> connections(options.connections(), tls, server, threads))
            .measureAll();
        // Only when it is asked for: it creates thousands of role bindings.
        if (options.only().contains("binding")) {
          measureBindings(options, report, new BindingLoad.Side(server, clients), threads);
        }
      } finally {
        clients.forEach(ApiClient::close);
      }
    }
    return report.table();
  }

  private static List<ApiClient> connections(
      int count, SSLContext tls, ServerProcess server, ExecutorService threads) {
    return IntStream.range(0, count)
        .mapToObj(_ -> new ApiClient(tls, server.address(), threads))
        .toList();
  }

  /// Starts a second server for the comparison.
  private static void measureBindings(
      LoadOptions options, Report report, BindingLoad.Side many, ExecutorService threads)
      throws IOException, GeneralSecurityException, InterruptedException {
    try (ServerProcess server =
        ServerProcess.start(options.jar(), options.store(), options.jvmFlags())) {
      List<ApiClient> clients =
          connections(CLIENTS, AdminTlsContext.of(server.kubeconfig()), server, threads);
      try {
        new BindingLoad(options, report).measure(new BindingLoad.Side(server, clients), many);
      } finally {
        clients.forEach(ApiClient::close);
      }
    }
  }

  private void measureAll() throws IOException, InterruptedException {
    createPods();
    if (options.includes("get")) {
      measureGets();
    }
    measureLists();
    new ListLoad(options, loop, report, clients.getFirst()).measureAll(PODS);
    if (options.includes("fan-out") || options.includes("heap")) {
      List<ApiClient> connections = watchConnections.get();
      try {
        measureWatches(connections);
      } finally {
        // The measurements that follow are without watchers.
        connections.forEach(ApiClient::close);
      }
    }
    if (options.includes("config-map")) {
      createConfigMaps();
    }
    if (options.includes("update")) {
      updatePods();
    }
    if (options.includes("apply")) {
      new ApplyLoad(loop, report, clients).measureAll();
    }
    if (options.includes("lease")) {
      new LeaseLoad(loop, report, clients).measureRenewals();
    }
  }

  private void createPods() throws InterruptedException {
    PodManifests manifests =
        PodManifests.withStoredSize(pod -> storedSize(clients.getFirst(), pod));
    AtomicInteger next = new AtomicInteger();
    int warmUpPods = options.pods() / 2;
    createPodsUpTo(warmUpPods, next, manifests);
    double cpu = server.cpuMillis();
    long began = System.nanoTime();
    createPodsUpTo(options.pods(), next, manifests);
    int measured = options.pods() - warmUpPods;
    report.addCost(
        "pod create, 16 clients, from cold",
        Report.target("1.6").andUpstream("3.2"),
        new Samples(
            List.of((server.cpuMillis() - cpu) / measured),
            measured / ((System.nanoTime() - began) / 1e9)));
  }

  /// Creates a pod, deletes it, and returns its stored size in bytes.
  static int storedSize(ApiClient client, String pod) {
    int size = client.send("POST", PODS, pod).length();
    client.send("DELETE", PODS + "/" + nameOf(pod) + "?gracePeriodSeconds=0", "");
    return size;
  }

  private static String nameOf(String pod) {
    String before = "\"name\":\"";
    int start = pod.indexOf(before) + before.length();
    return pod.substring(start, pod.indexOf('"', start));
  }

  private void createPodsUpTo(int upTo, AtomicInteger next, PodManifests manifests)
      throws InterruptedException {
    List<Thread> threads = new ArrayList<>();
    for (ApiClient client : clients) {
      threads.add(
          Thread.ofPlatform()
              .start(
                  () -> {
                    int number = next.getAndIncrement();
                    while (number < upTo) {
                      client.send("POST", PODS, manifests.manifest(number));
                      number = next.getAndIncrement();
                    }
                  }));
    }
    for (Thread thread : threads) {
      thread.join();
    }
    // Every client has taken one number too many.
    next.set(upTo);
  }

  private void measureGets() throws InterruptedException {
    int[] requests = new int[CLIENTS * INTS_PER_CACHE_LINE];
    report.addCost(
        "GET of a pod, consistent, 16 clients",
        Report.target("0.5").andUpstream("0.98"),
        loop.runClients(
            CLIENTS,
            client -> {
              // The clients take turns, so that each gets pods of its own.
              int number =
                  (client + CLIENTS * requests[client * INTS_PER_CACHE_LINE]++) % options.pods();
              clients.get(client).drain(PODS + "/" + PodManifests.name(number));
            }));
  }

  private void measureLists() throws InterruptedException {
    ApiClient client = clients.getFirst();
    long[] bytes = new long[1];
    if (options.includes("list")) {
      Samples samples = loop.runClients(1, _ -> bytes[0] = client.drain(PODS));
      report.addCost(
          listTitle("plain", bytes[0]), Report.target("150").andUpstream("777"), samples);
    }
    if (options.includes("list-gzip")) {
      Samples samples = loop.runClients(1, _ -> bytes[0] = client.drainCompressed(PODS));
      report.addCost(listTitle("gzip", bytes[0]), Report.upstream("618"), samples);
    }
    if (options.includes("list-label")) {
      report.addCost(
          "LIST of the 1 % with a label",
          Report.target("2").andUpstream("9.8"),
          loop.runClients(4, i -> clients.get(i).drain(PODS + "?" + PodManifests.rareSelector())));
    }
  }

  private String listTitle(String encoding, long bytes) {
    return "LIST of %,d pods, JSON, %s, %s MB"
        .formatted(options.pods(), encoding, Report.number(bytes / 1e6));
  }

  private void measureWatches(List<ApiClient> connections)
      throws IOException, InterruptedException {
    String list = clients.getFirst().send("GET", PODS + "?limit=1", "");
    WatchLoad watchers =
        WatchLoad.begin(
            connections,
            PODS + "?watch=true&resourceVersion=" + revision(list),
            options.watchers());
    // Warms up, for half as long as other operations.
    updateWatchedPods(
        watchers, Math.max(1, options.warmUpSeconds() * options.updatesPerSecond() / 2));
    if (options.includes("fan-out")) {
      int changes = options.sliceSeconds() * options.updatesPerSecond();
      List<Double> samples = new ArrayList<>();
      long first = watchers.deliveredEvents();
      long began = System.nanoTime();
      for (int i = 0; i < options.slices(); i++) {
        double cpu = server.cpuMillis();
        long before = watchers.deliveredEvents();
        updateWatchedPods(watchers, changes);
        samples.add((server.cpuMillis() - cpu) / (watchers.deliveredEvents() - before));
      }
      double seconds = (System.nanoTime() - began) / 1e9;
      report.addCost(
          "event sent to one of %,d watchers, with its share of the update"
              .formatted(options.watchers()),
          Report.target("0.012").andUpstream("0.022"),
          new Samples(samples, (watchers.deliveredEvents() - first) / seconds));
    }
    if (options.includes("heap")) {
      report.addValue(
          "heap after a collection, %,d pods, %,d watchers, MiB"
              .formatted(options.pods(), options.watchers()),
          Report.target("400"),
          Report.number(server.heapAfterCollection()));
    }
  }

  static String revision(String list) {
    String before = "\"resourceVersion\":\"";
    int start = list.indexOf(before) + before.length();
    return list.substring(start, list.indexOf('"', start));
  }

  /// Updates pods at the configured rate and waits until all watchers have received the events.
  private void updateWatchedPods(WatchLoad watchers, int changes) throws InterruptedException {
    ApiClient client = clients.getFirst();
    long before = watchers.deliveredEvents();
    long period = TimeUnit.SECONDS.toNanos(1) / options.updatesPerSecond();
    long due = System.nanoTime();
    for (int i = 0; i < changes; i++) {
      String path = PODS + "/" + PodManifests.name(i % options.pods());
      client.send(
          "PUT", path, PodManifests.withTick(client.send("GET", path, ""), System.nanoTime()));
      due += period;
      TimeUnit.NANOSECONDS.sleep(Math.max(0, due - System.nanoTime()));
    }
    watchers.await(before, changes);
  }

  private void createConfigMaps() throws InterruptedException {
    AtomicInteger next = new AtomicInteger();
    report.addCost(
        "ConfigMap create, 16 clients, store " + options.store(),
        Report.target("1.5").andUpstream("1.7"),
        loop.runClients(
            CLIENTS,
            client ->
                clients.get(client).send("POST", CONFIG_MAPS, configMap(next.getAndIncrement()))));
  }

  static String configMap(int number) {
    return """
    {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"map-%d","labels":\
    {"app":"web"}},"data":{"a.properties":"one=1\\ntwo=2","mode":"fast"}}\
    """
        .formatted(number);
  }

  private void updatePods() throws InterruptedException {
    String[] pods =
        IntStream.range(0, CLIENTS)
            .mapToObj(i -> clients.get(i).send("GET", PODS + "/" + PodManifests.name(i), ""))
            .toArray(String[]::new);
    report.addCost(
        "pod update, 16 clients, store " + options.store(),
        Report.target("2.6").andUpstream("5.2"),
        loop.runClients(
            CLIENTS,
            client ->
                pods[client] =
                    clients
                        .get(client)
                        .send(
                            "PUT",
                            PODS + "/" + PodManifests.name(client),
                            PodManifests.withTick(pods[client], System.nanoTime()))));
  }
}
