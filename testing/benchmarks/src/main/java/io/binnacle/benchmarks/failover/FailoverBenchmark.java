package io.binnacle.benchmarks.failover;

import io.binnacle.benchmarks.Flags;
import io.binnacle.benchmarks.failover.FailoverOptions.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Kills or freezes the leader of a cluster of three servers repeatedly, and measures how long it
/// takes until a write through one of the survivors is acknowledged, and until writes through both
/// are. Or kills two servers, and measures how long a client of the third waits for its refusal.
///
/// From the moment of the fault the clients write without a pause, each through one of the
/// survivors. All servers run again before the next round.
public final class FailoverBenchmark {
  private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(2);
  private static final long SETTLE_MILLIS = 2000;
  private static final int CLIENT_GO_RETRIES = 10;
  private static final String MAPS = "/api/v1/namespaces/default/configmaps";

  private FailoverBenchmark() {}

  public static void main(String... arguments) throws Exception {
    FailoverOptions options =
        Flags.parseOrExit(arguments, FailoverOptions::parse, FailoverOptions.USAGE);
    run(options, System.out::println);
  }

  static void run(FailoverOptions options, Consumer<String> out) throws Exception {
    Path folder =
        Files.createTempDirectory(Files.createDirectories(options.directory()), "failover-");
    try (Cluster cluster = new Cluster(folder, options);
        ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      cluster.start();
      Optional<ControllerFailoverProbe> pods =
          options.hasPods()
              ? Optional.of(ControllerFailoverProbe.prepare(cluster, options, clients, out))
              : Optional.empty();
      boolean losesQuorum = options.fault() == Fault.QUORUM;
      String first = losesQuorum ? "first refusal" : "through one";
      String last = losesQuorum ? "last refusal" : "through both";
      List<Long> firstTimes = new ArrayList<>();
      List<Long> lastTimes = new ArrayList<>();
      for (int round = 1; round <= options.rounds(); round++) {
        settle(cluster, round);
        List<Long> nanos =
            losesQuorum
                ? loseQuorum(cluster, round)
                : loseLeader(cluster, options.fault(), round, clients, pods);
        firstTimes.add(nanos.getFirst());
        lastTimes.add(nanos.getLast());
        out.accept(
            String.format(
                Locale.ROOT,
                "round %d: %s %d ms, %s %d ms",
                round,
                first,
                nanos.getFirst() / 1_000_000,
                last,
                nanos.getLast() / 1_000_000));
      }
      out.accept(summary(first, firstTimes));
      out.accept(summary(last, lastTimes));
    }
  }

  private static void settle(Cluster cluster, int round) throws IOException, InterruptedException {
    for (ClusterServer server : cluster.servers()) {
      write(server, "before-" + round + "-" + server.name(), System.nanoTime());
    }
    // After this time the followers know the commit index, and no message is in flight.
    TimeUnit.MILLISECONDS.sleep(SETTLE_MILLIS);
  }

  /// Writes through the server that is left, and repeats the write as client-go does: as long as
  /// the response has `Retry-After`.
  ///
  /// @return nanoseconds from the fault to each refusal
  private static List<Long> loseQuorum(Cluster cluster, int round)
      throws IOException, InterruptedException, GeneralSecurityException {
    ClusterServer survivor = cluster.servers().get(round % cluster.servers().size());
    List<ClusterServer> lost =
        cluster.servers().stream().filter(server -> server != survivor).toList();
    for (ClusterServer server : lost) {
      server.kill();
      server.awaitEnd();
    }
    long killed = System.nanoTime();
    List<Long> nanos = new ArrayList<>();
    while (true) {
      ClusterServer.Answer answer = survivor.send("POST", MAPS, configMap("alone-" + round));
      if (answer.status() < 500) {
        throw new IOException("no refusal by " + survivor.name() + " alone: " + answer);
      }
      nanos.add(System.nanoTime() - killed);
      if (answer.retryAfterSeconds().isEmpty() || nanos.size() > CLIENT_GO_RETRIES) {
        break;
      }
      TimeUnit.SECONDS.sleep(answer.retryAfterSeconds().getAsLong());
    }
    for (ClusterServer server : lost) {
      server.start();
    }
    return nanos;
  }

  /// @return nanoseconds from the fault to the first write through each survivor, ascending
  private static List<Long> loseLeader(
      Cluster cluster,
      Fault fault,
      int round,
      ExecutorService clients,
      Optional<ControllerFailoverProbe> pods)
      throws Exception {
    ClusterServer leader = cluster.leader();
    List<ClusterServer> survivors =
        cluster.servers().stream().filter(server -> server != leader).toList();
    long lost = System.nanoTime();
    if (fault == Fault.FREEZE) {
      leader.signal("STOP");
    } else {
      leader.kill();
    }
    List<Future<Long>> writes = new ArrayList<>();
    for (ClusterServer server : survivors) {
      String name = "after-" + round + "-" + server.name();
      writes.add(clients.submit(() -> write(server, name, lost)));
    }
    if (pods.isPresent()) {
      pods.get().measure(survivors.getFirst(), round, lost);
    }
    List<Long> nanos = new ArrayList<>();
    for (Future<Long> write : writes) {
      nanos.add(write.get());
    }
    nanos.sort(null);
    if (fault == Fault.FREEZE) {
      leader.signal("CONT");
    } else {
      leader.awaitEnd();
      leader.start();
    }
    return nanos;
  }

  /// Repeats a write until it is acknowledged.
  ///
  /// @return the nanoseconds since `began`
  private static long write(ClusterServer server, String name, long began)
      throws IOException, InterruptedException {
    String map = configMap(name);
    ClusterServer.Answer answer = server.send("POST", MAPS, map);
    // 409: an earlier attempt, whose response was lost, has succeeded.
    while (answer.status() != 201 && answer.status() != 409) {
      if (System.nanoTime() - began > RECOVERY_TIMEOUT.toNanos()) {
        throw new IOException("no write through " + server.name() + ": " + answer);
      }
      answer = server.send("POST", MAPS, map);
    }
    return System.nanoTime() - began;
  }

  private static String configMap(String name) {
    return "{\"metadata\":{\"name\":\"%s\"}}".formatted(name);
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
