package io.binnacle.benchmarks.failover;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// Kills the leader of a cluster of three nodes repeatedly, and measures how long it takes until a
/// write through one of the survivors is acknowledged, and until writes through both are.
///
/// From the moment of the kill two clients write without a pause, each through one of the
/// survivors. The killed node is started again before the next round.
public final class FailoverBenchmark {
  private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(2);
  private static final long SETTLE_MILLIS = 2000;
  private static final String MAPS = "/api/v1/namespaces/default/configmaps";

  private FailoverBenchmark() {}

  public static void main(String... arguments) throws Exception {
    FailoverOptions options;
    try {
      options = FailoverOptions.parse(arguments);
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage());
      System.err.print(FailoverOptions.USAGE);
      System.exit(2);
      return;
    }
    Path folder =
        Files.createTempDirectory(Files.createDirectories(options.directory()), "failover-");
    ClusterNode.Program program =
        new ClusterNode.Program(options.jar(), "384m", /* runsControllers= */ false);
    try (Cluster cluster = new Cluster(folder, program);
        ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      cluster.start();
      List<Long> throughOne = new ArrayList<>();
      List<Long> throughBoth = new ArrayList<>();
      for (int round = 1; round <= options.rounds(); round++) {
        List<Long> nanos = runRound(cluster, round, clients);
        throughOne.add(nanos.getFirst());
        throughBoth.add(nanos.getLast());
        System.out.printf(
            Locale.ROOT,
            "round %d: %d ms, through both %d ms%n",
            round,
            nanos.getFirst() / 1_000_000,
            nanos.getLast() / 1_000_000);
      }
      System.out.println(summary("through one", throughOne));
      System.out.println(summary("through both", throughBoth));
    }
  }

  /// @return nanoseconds from the kill to the first write through each survivor, ascending
  private static List<Long> runRound(Cluster cluster, int round, ExecutorService clients)
      throws IOException, InterruptedException, ExecutionException, GeneralSecurityException {
    List<ClusterNode> nodes = cluster.nodes();
    for (ClusterNode node : nodes) {
      write(node, "before-" + round + "-" + node.name(), System.nanoTime());
    }
    // After this time the followers know the commit index, and no message is in flight.
    TimeUnit.MILLISECONDS.sleep(SETTLE_MILLIS);
    ClusterNode leader = cluster.leader();
    List<ClusterNode> survivors = nodes.stream().filter(node -> node != leader).toList();
    long killed = System.nanoTime();
    leader.kill();
    List<Future<Long>> writes = new ArrayList<>();
    for (ClusterNode node : survivors) {
      String name = "after-" + round + "-" + node.name();
      writes.add(clients.submit(() -> write(node, name, killed)));
    }
    List<Long> nanos = new ArrayList<>();
    for (Future<Long> write : writes) {
      nanos.add(write.get());
    }
    nanos.sort(null);
    leader.awaitEnd();
    leader.start();
    return nanos;
  }

  /// Repeats a write until it is acknowledged.
  ///
  /// @return the nanoseconds since `began`
  private static long write(ClusterNode node, String name, long began)
      throws IOException, InterruptedException {
    String map =
        "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"%s\"}}"
            .formatted(name);
    ClusterNode.Answer answer = node.send("POST", MAPS, map);
    // 409: an earlier attempt, whose response was lost, has succeeded.
    while (answer.status() != 201 && answer.status() != 409) {
      if (System.nanoTime() - began > RECOVERY_TIMEOUT.toNanos()) {
        throw new IOException("no write through " + node.name() + ": " + answer);
      }
      answer = node.send("POST", MAPS, map);
    }
    return System.nanoTime() - began;
  }

  private static String summary(String what, List<Long> nanos) {
    List<Long> sorted = nanos.stream().sorted().toList();
    return String.format(
        Locale.ROOT,
        "%s, %d rounds: p50 %d ms, p99 %d ms, max %d ms",
        what,
        sorted.size(),
        sorted.get(sorted.size() / 2) / 1_000_000,
        sorted.get(sorted.size() * 99 / 100) / 1_000_000,
        sorted.getLast() / 1_000_000);
  }
}
