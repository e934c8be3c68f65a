package io.binnacle.benchmarks.load;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ObjIntConsumer;

/// The work of [LoadBenchmark] in fixed amounts, after which the memory of a server's process is
/// measured. Work that lasts for a fixed time would leave more objects in a faster server.
final class ResidentMemoryLoad {
  private static final String PODS = "/api/v1/namespaces/default/pods";
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final int CLIENTS = 16;
  private static final int POD_COUNT = 5_000;
  private static final int LISTS = 5;
  private static final int WATCHERS = 1_000;
  private static final int WATCHED_UPDATES = 20;
  private static final int UPDATES = 1_000;
  private static final int CONFIG_MAP_COUNT = 5_000;
  private static final int REST_SECONDS = 60;

  private final Callable<ApiClient> connect;
  private final ExecutorService threads;
  private final List<ApiClient> clients = new ArrayList<>();

  /// The memory of a process in MiB, right after the load and after a minute of rest.
  record Result(double loaded, double rested) {}

  /// @param connect makes a new client of the server
  ResidentMemoryLoad(Callable<ApiClient> connect, ExecutorService threads) {
    this.connect = connect;
    this.threads = threads;
  }

  Result measure(Callable<Double> residentMebibytes) throws Exception {
    try {
      for (int i = 0; i < CLIENTS; i++) {
        clients.add(connect.call());
      }
      load();
    } finally {
      clients.forEach(ApiClient::close);
    }
    double loaded = residentMebibytes.call();
    TimeUnit.SECONDS.sleep(REST_SECONDS);
    return new Result(loaded, residentMebibytes.call());
  }

  private void load() throws Exception {
    ApiClient first = clients.getFirst();
    PodManifests pods = PodManifests.withStoredSize(pod -> RequestLoad.storedSize(first, pod));
    inParallel(POD_COUNT, (client, i) -> client.send("POST", PODS, pods.manifest(i)));
    inParallel(POD_COUNT, (client, i) -> client.drain(PODS + "/" + PodManifests.name(i)));
    for (int i = 0; i < LISTS; i++) {
      first.drain(PODS);
    }
    inParallel(UPDATES, ResidentMemoryLoad::updatePod);
    inParallel(
        CONFIG_MAP_COUNT,
        (client, i) -> client.send("POST", CONFIG_MAPS, RequestLoad.configMap(i)));
    String revision = RequestLoad.revision(first.send("GET", PODS + "?limit=1", ""));
    WatchLoad watchers =
        WatchLoad.begin(clients, PODS + "?watch=true&resourceVersion=" + revision, WATCHERS);
    for (int i = 0; i < WATCHED_UPDATES; i++) {
      long before = watchers.deliveredEvents();
      updatePod(first, i);
      watchers.await(before, 1);
    }
  }

  private static void updatePod(ApiClient client, int number) {
    String path = PODS + "/" + PodManifests.name(number);
    client.send(
        "PUT", path, PodManifests.withTick(client.send("GET", path, ""), System.nanoTime()));
  }

  /// Has one of the clients do the work for each number below `count`.
  private void inParallel(int count, ObjIntConsumer<ApiClient> work) throws Exception {
    AtomicInteger next = new AtomicInteger();
    List<Future<?>> futures = new ArrayList<>();
    for (ApiClient client : clients) {
      futures.add(
          threads.submit(
              () -> {
                for (int i = next.getAndIncrement(); i < count; i = next.getAndIncrement()) {
                  work.accept(client, i);
                }
              }));
    }
    for (Future<?> future : futures) {
      future.get();
    }
  }
}
