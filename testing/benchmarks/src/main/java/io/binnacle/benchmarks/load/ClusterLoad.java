package io.binnacle.benchmarks.load;

import static io.binnacle.benchmarks.load.Numbers.format;

import io.binnacle.benchmarks.load.ComparisonTable.Column;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

/// The requests of `compare` for a cluster of three servers. One thread at a time uses it.
final class ClusterLoad {
  private static final int WRITES_PER_SECOND = 50;
  private static final int SATURATING_WRITERS = 64;

  /// Many clients share one, so that the load generator leaves CPU time for the servers.
  private static final int CONNECTIONS = 16;

  private final ThreeServers cluster;
  private final Column column;
  private final ClosedLoop.Timing timing;
  private final ExecutorService threads;
  private final LeaseLoad leases;
  private final AtomicInteger configMaps = new AtomicInteger();

  /// @param interval the least time between two requests of a client
  private record Load(int clients, Duration interval, Workers.Task request) {}

  ClusterLoad(
      ThreeServers cluster, Column column, ClosedLoop.Timing timing, ExecutorService threads) {
    this.cluster = cluster;
    this.column = column;
    this.timing = timing;
    this.threads = threads;
    try (ApiClient client = cluster.connect(threads)) {
      this.leases = new LeaseLoad(client);
    }
  }

  /// Gives all clusters a light load at the same time, and measures them in turns at each age.
  static void compare(List<ClusterLoad> clusters, List<Duration> ages, ExecutorService threads)
      throws Exception {
    long began = System.nanoTime();
    for (Duration age : ages) {
      Duration left = age.minusNanos(System.nanoTime() - began);
      List<Callable<Latencies>> aging = new ArrayList<>();
      List<AlternatingLoads.Load<Boolean>> measurements = new ArrayList<>();
      for (ClusterLoad cluster : clusters) {
        aging.add(() -> cluster.age(left));
        measurements.add(
            pass -> {
              cluster.measureAll(format("After %d s", age.toSeconds()), pass);
              return true;
            });
      }
      for (Future<Latencies> load : threads.invokeAll(aging)) {
        load.get();
      }
      AlternatingLoads.run(threads, measurements);
    }
  }

  private Latencies age(Duration time) throws Exception {
    try (ApiClient follower = cluster.server(/* leads= */ false).connect(threads)) {
      Latencies latencies = new Latencies();
      run(steadyWrites(follower), time, latencies);
      return latencies;
    }
  }

  private Load steadyWrites(ApiClient client) {
    return new Load(1, Duration.ofSeconds(1).dividedBy(WRITES_PER_SECOND), _ -> create(client));
  }

  private void create(ApiClient client) {
    client.send(
        "POST", RequestLoad.CONFIG_MAPS, RequestLoad.configMap(configMaps.getAndIncrement()));
  }

  private void measureAll(String age, Runnable pass) throws Exception {
    measureThrough(cluster.server(/* leads= */ true), age + ", leader: ", pass);
    measureThrough(cluster.server(/* leads= */ false), age + ", follower: ", pass);
  }

  private void measureThrough(ControlPlane server, String prefix, Runnable pass)
      throws InterruptedException {
    List<ApiClient> clients =
        IntStream.range(0, CONNECTIONS).mapToObj(_ -> server.connect(threads)).toList();
    try {
      ApiClient one = clients.getFirst();
      String first = RequestLoad.CONFIG_MAPS + "/map-0";
      measure(prefix + "a lone write", new Load(1, Duration.ZERO, _ -> create(one)), pass);
      measure(prefix + WRITES_PER_SECOND + " writes a second", steadyWrites(one), pass);
      measure(
          prefix + "a lone consistent read",
          new Load(1, Duration.ZERO, _ -> one.drain(first)),
          pass);
      measure(
          prefix + SATURATING_WRITERS + " writers",
          new Load(SATURATING_WRITERS, Duration.ZERO, i -> create(clients.get(i % CONNECTIONS))),
          pass);
      List<ApiClient> nodes =
          IntStream.range(0, LeaseLoad.NODES).mapToObj(i -> clients.get(i % CONNECTIONS)).toList();
      measure(
          prefix + nodes.size() + " nodes renew their Leases",
          new Load(nodes.size(), Duration.ZERO, leases.renewals(nodes)),
          pass);
    } finally {
      clients.forEach(ApiClient::close);
    }
  }

  /// Counts only the CPU time of the cluster's own turns: at a low rate, its idle cost during the
  /// others' turns would be a large part.
  private void measure(String row, Load load, Runnable pass) throws InterruptedException {
    Duration slice = Duration.ofSeconds(timing.sliceSeconds());
    List<Double> costs = new ArrayList<>();
    Latencies latencies = new Latencies();
    // Opens the connections.
    run(load, Duration.ZERO, new Latencies());
    for (int i = 0; i < timing.slices(); i++) {
      double before = cluster.cpuMillis();
      long requests = run(load, slice, latencies);
      costs.add((cluster.cpuMillis() - before) / requests);
      pass.run();
    }
    column.addCost(row, new Samples(costs));
    if (load.clients() == 1) {
      column.add(row + ", median ms", latencies.percentileMillis(50).orElseThrow());
    }
  }

  /// Returns the number of requests, of which each client sends at least one.
  private static long run(Load load, Duration time, Latencies latencies)
      throws InterruptedException {
    long end = System.nanoTime() + time.toNanos();
    LongAdder completed = new LongAdder();
    Workers.run(
        Thread.ofPlatform().name("client-", 0),
        load.clients(),
        client -> {
          long due = System.nanoTime();
          do {
            Runnable succeeded = latencies.start();
            load.request().run(client);
            succeeded.run();
            completed.increment();
            due += load.interval().toNanos();
            TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
          } while (System.nanoTime() - end < 0);
        });
    return completed.sum();
  }
}
