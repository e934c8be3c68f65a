package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.load.CostTable.Aim;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Sends one server the requests of `load`, and measures the processor time of each sort.
final class RequestLoad implements AutoCloseable {
  private static final String PODS = "/api/v1/namespaces/default/pods";
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final int CLIENTS = 16;

  /// The distance between the counters of two clients. With a cache line each, the clients do not
  /// slow each other down.
  private static final int INTS_PER_CACHE_LINE = 16;

  private final LoadOptions options;
  private final DoubleSupplier cpuMillis;
  private final Supplier<ApiClient> connector;
  private final ClosedLoop loop;
  private final List<ApiClient> clients;
  private final CostTable costs = new CostTable();
  private final AtomicInteger configMaps = new AtomicInteger();

  /// @param cpuMillis the processor time that the server has used so far
  /// @param connector makes a client with a connection of its own
  /// @param pause runs between the slices of a measurement
  RequestLoad(
      LoadOptions options,
      DoubleSupplier cpuMillis,
      Supplier<ApiClient> connector,
      Runnable pause) {
    this.options = options;
    this.cpuMillis = cpuMillis;
    this.connector = connector;
    this.loop = new ClosedLoop(cpuMillis, options.timing(), pause);
    this.clients = connect(CLIENTS);
  }

  private List<ApiClient> connect(int count) {
    return IntStream.range(0, count).mapToObj(_ -> connector.get()).toList();
  }

  List<ApiClient> clients() {
    return clients;
  }

  /// @param whileWatched runs while the pods and their watchers exist
  CostTable measureAll(Runnable whileWatched) throws InterruptedException {
    createPods();
    if (options.includes("get")) {
      measureGets();
    }
    measureLists();
    new ListLoad(options, loop, costs, clients.getFirst()).measureAll(PODS);
    if (options.includes("fan-out") || options.includes("heap")) {
      List<ApiClient> connections = connect(options.connections());
      try {
        measureWatches(connections);
        whileWatched.run();
      } finally {
        // The measurements that follow are without watchers.
        connections.forEach(ApiClient::close);
      }
    }
    if (options.includes("config-map")) {
      costs.add(
          "ConfigMap create, 16 clients",
          Aim.WRITE,
          loop.runClients(CLIENTS, this::createConfigMap));
    }
    if (options.includes("update")) {
      updatePods();
    }
    if (options.includes("apply")) {
      new ApplyLoad(loop, costs, clients).measureAll();
    }
    if (options.includes("lease")) {
      new LeaseLoad(loop, costs, clients).measureRenewals();
    }
    return costs;
  }

  private void createPods() throws InterruptedException {
    PodManifests manifests =
        PodManifests.withStoredSize(pod -> storedSize(clients.getFirst(), pod));
    AtomicInteger next = new AtomicInteger();
    int warmUpPods = options.pods() / 2;
    createPodsUpTo(warmUpPods, next, manifests);
    costs.add(
        "pod create, 16 clients, from cold",
        Aim.WRITE,
        loop.measure(
            1,
            () -> {
              createPodsUpTo(options.pods(), next, manifests);
              return (long) options.pods() - warmUpPods;
            }));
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
    costs.add(
        "GET of a pod, consistent, 16 clients",
        Aim.READ,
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
      costs.add(listTitle("plain", bytes[0]), Aim.READ, samples);
    }
    if (options.includes("list-gzip")) {
      Samples samples = loop.runClients(1, _ -> bytes[0] = client.drainCompressed(PODS));
      costs.add(listTitle("gzip", bytes[0]), Aim.READ, samples);
    }
    if (options.includes("list-label")) {
      costs.add(
          "LIST of the 1 % with a label",
          Aim.READ,
          loop.runClients(4, i -> clients.get(i).drain(PODS + "?" + PodManifests.rareSelector())));
    }
  }

  private String listTitle(String encoding, long bytes) {
    return "LIST of %,d pods, JSON, %s, %s MB"
        .formatted(options.pods(), encoding, Report.number(bytes / 1e6));
  }

  private void measureWatches(List<ApiClient> connections) throws InterruptedException {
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
      costs.add(
          "event sent to one of %,d watchers, with its share of the update"
              .formatted(options.watchers()),
          Aim.READ,
          loop.measure(options.slices(), () -> updateWatchedPods(watchers, changes)));
    }
  }

  static String revision(String list) {
    String before = "\"resourceVersion\":\"";
    int start = list.indexOf(before) + before.length();
    return list.substring(start, list.indexOf('"', start));
  }

  /// Updates pods at the configured rate and waits until all watchers have received the events.
  ///
  /// @return the number of events
  private long updateWatchedPods(WatchLoad watchers, int changes) throws InterruptedException {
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
    return watchers.deliveredEvents() - before;
  }

  /// Returns what a ConfigMap costs, without a row for it.
  Samples createConfigMaps(ClosedLoop.Timing timing) throws InterruptedException {
    return new ClosedLoop(cpuMillis, timing).runClients(CLIENTS, this::createConfigMap);
  }

  private void createConfigMap(int client) {
    clients.get(client).send("POST", CONFIG_MAPS, configMap(configMaps.getAndIncrement()));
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
    costs.add(
        "pod update, 16 clients",
        Aim.WRITE,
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

  @Override
  public void close() {
    clients.forEach(ApiClient::close);
  }
}
