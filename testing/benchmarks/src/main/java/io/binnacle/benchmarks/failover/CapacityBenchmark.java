package io.binnacle.benchmarks.failover;

import io.binnacle.benchmarks.Flags;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// Fills a cluster of three nodes that have small heaps with ConfigMaps of all sizes, loses the
/// leader with its data and replaces it, and restarts the nodes one by one. Prints how long each
/// step took, and the heap of each node after it.
///
/// Fails when a node ends by itself or refuses data for long, or when it does not have all data in
/// the end. The nodes' directories and logs are then kept.
public final class CapacityBenchmark {
  private static final String MAPS = "/api/v1/namespaces/default/configmaps";
  private static final int CLIENTS = 12;
  private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(1);
  private static final long RETRY_MILLIS = 200;

  private final Cluster cluster;
  private final MixedConfigMaps maps;

  /// How many requests of the current step were repeated, by their status; 0 for no response.
  private final Map<Integer, Integer> repeated = new ConcurrentSkipListMap<>();

  private CapacityBenchmark(Cluster cluster, MixedConfigMaps maps) {
    this.cluster = cluster;
    this.maps = maps;
  }

  private interface Step {
    void run() throws Exception;
  }

  public static void main(String... arguments) throws Exception {
    CapacityOptions options =
        Flags.parseOrExit(arguments, CapacityOptions::parse, CapacityOptions.USAGE);
    Path folder =
        Files.createTempDirectory(Files.createDirectories(options.directory()), "capacity-");
    ClusterNode.Program program =
        new ClusterNode.Program(options.jar(), options.heap(), /* runsControllers= */ true);
    try (Cluster cluster = new Cluster(folder, program)) {
      cluster.start();
      new CapacityBenchmark(cluster, new MixedConfigMaps((long) options.mebibytes() << 20)).run();
      for (ClusterNode node : cluster.nodes()) {
        node.destroy();
      }
    }
    Files.delete(folder);
  }

  private void run() throws Exception {
    System.out.println(
        "| step | s | heap of a, b, c after a collection, MiB | repeated requests |");
    System.out.println("|---|---|---|---|");
    measure(String.format(Locale.ROOT, "create %,d ConfigMaps", maps.count()), this::fill);
    ClusterNode leader = cluster.leader();
    measure("lose the leader, %s, and replace it".formatted(leader.name()), () -> replace(leader));
    for (ClusterNode node : cluster.nodes()) {
      measure("restart " + node.name(), () -> restart(node));
    }
    MixedConfigMaps.Summary expected = maps.summary();
    measure("list all at each node", () -> verify(expected));
  }

  private void measure(String name, Step step) throws Exception {
    repeated.clear();
    long began = System.nanoTime();
    step.run();
    long seconds = Duration.ofNanos(System.nanoTime() - began).toSeconds();
    List<String> heaps = new ArrayList<>();
    for (ClusterNode node : cluster.nodes()) {
      heaps.add(Long.toString(Math.round(node.heapAfterCollection())));
    }
    System.out.printf(
        Locale.ROOT, "| %s | %d | %s | %s |%n", name, seconds, String.join(", ", heaps), repeated);
  }

  private void fill() throws Exception {
    AtomicInteger next = new AtomicInteger();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> clients = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        ClusterNode node = cluster.nodes().get(i % cluster.nodes().size());
        clients.add(
            threads.submit(
                () -> {
                  for (int n; (n = next.getAndIncrement()) < maps.count(); ) {
                    create(node, maps.manifest(n));
                  }
                  return null;
                }));
      }
      for (Future<?> client : clients) {
        client.get();
      }
    }
  }

  private void replace(ClusterNode lost) throws Exception {
    lost.destroy();
    ClusterNode survivor = other(lost);
    createEmpty(survivor, "without-" + lost.name());
    // 404: an earlier attempt, whose response was lost, has succeeded.
    send(survivor, "DELETE", "/binnacle/members/" + lost.name(), "", List.of(200, 404));
    lost.join(survivor);
    createEmpty(lost, "replaced-" + lost.name());
  }

  private void restart(ClusterNode node) throws Exception {
    node.stop();
    createEmpty(other(node), "stopped-" + node.name());
    node.start();
    createEmpty(node, "restarted-" + node.name());
  }

  private void verify(MixedConfigMaps.Summary expected) throws IOException, InterruptedException {
    for (ClusterNode node : cluster.nodes()) {
      try (InputStream list = node.open(MAPS)) {
        MixedConfigMaps.Summary found = MixedConfigMaps.summaryOf(list);
        if (!found.equals(expected)) {
          throw new IOException(node.name() + " has " + found + " instead of " + expected);
        }
      }
    }
  }

  private ClusterNode other(ClusterNode node) {
    return cluster.nodes().stream().filter(other -> other != node).findFirst().orElseThrow();
  }

  private void createEmpty(ClusterNode node, String name) throws IOException, InterruptedException {
    create(node, "{\"metadata\":{\"name\":\"%s\"}}".formatted(name));
  }

  private void create(ClusterNode node, String manifest) throws IOException, InterruptedException {
    // 409: an earlier attempt, whose response was lost, has succeeded.
    send(node, "POST", MAPS, manifest, List.of(201, 409));
  }

  /// Repeats a request until its response has one of the expected statuses.
  private void send(
      ClusterNode node, String method, String path, String body, List<Integer> expected)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + RETRY_TIMEOUT.toNanos();
    ClusterNode.Answer answer = node.send(method, path, body);
    while (!expected.contains(answer.status())) {
      if (System.nanoTime() - deadline > 0) {
        throw new IOException(method + " " + path + " at " + node.name() + ": " + answer);
      }
      repeated.merge(answer.status(), 1, Integer::sum);
      TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
      answer = node.send(method, path, body);
    }
  }
}
