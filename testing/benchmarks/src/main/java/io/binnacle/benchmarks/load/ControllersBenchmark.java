package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;

/// Starts the built jar with controllers, scheduler and hollow nodes, and measures how fast they
/// are and what they cost.
public final class ControllersBenchmark {
  private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
  private static final String REPLICA_SETS = "/apis/apps/v1/namespaces/default/replicasets";
  private static final String PODS = "/api/v1/namespaces/default/pods";
  private static final String NODES = "/api/v1/nodes";
  private static final int REPLICAS = 100;
  private static final int CHANGES_PER_SECOND = 200;
  private static final int CHANGES = 2000;

  /// The first changes, which a server that has just started handles slowly, do not count.
  private static final int WARM_UP_CHANGES = 1000;

  private static final int IDLE_SECONDS = 30;
  private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final ControllersOptions options;
  private final ExecutorService threads;

  private ControllersBenchmark(ControllersOptions options, ExecutorService threads) {
    this.options = options;
    this.threads = threads;
  }

  public static void main(String[] arguments) throws Exception {
    ControllersOptions options =
        Flags.parseOrExit(arguments, ControllersOptions::parse, ControllersOptions.USAGE);
    System.out.print(run(options));
  }

  /// Measures everything and returns the results as a Markdown table.
  static String run(ControllersOptions options) throws Exception {
    Report report = new Report();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      ControllersBenchmark benchmark = new ControllersBenchmark(options, threads);
      benchmark.report(
          report,
          "deployment",
          "Deployment of %d replicas available on 5 nodes, s".formatted(REPLICAS),
          "3",
          5,
          benchmark::deploymentSeconds);
      benchmark.report(
          report,
          "scheduling",
          "pods scheduled per second, %,d on %,d nodes".formatted(options.pods(), options.nodes()),
          "300",
          options.nodes(),
          benchmark::podsPerSecond);
      benchmark.report(
          report,
          "reaction",
          "from the event of a ReplicaSet to that of its pod at %d a second: median, p99, ms"
              .formatted(CHANGES_PER_SECOND),
          "20, 100",
          5,
          benchmark::reactionMillis);
      if (options.includes("idle")) {
        benchmark.measureIdle(report);
      }
    }
    return report.table();
  }

  private interface Measurement {
    String run(ApiClient client, ServerProcess server) throws Exception;
  }

  /// Measures the server's own controllers and, if asked to, upstream's.
  private void report(
      Report report, String name, String work, String target, int nodes, Measurement measurement)
      throws Exception {
    if (!options.includes(name)) {
      return;
    }
    String upstream =
        options.upstream().isPresent() ? measure(nodes, options.upstream(), measurement) : "";
    report.addValue(
        work,
        Report.target(target).andUpstream(upstream),
        measure(nodes, Optional.empty(), measurement));
  }

  private String measure(int nodes, Optional<Path> upstream, Measurement measurement)
      throws Exception {
    try (ServerProcess server = start(nodes, upstream.isEmpty());
        UpstreamControllers _ = UpstreamControllers.start(upstream, server.kubeconfig());
        ApiClient client = connect(server)) {
      awaitNodes(client, nodes);
      return measurement.run(client, server);
    }
  }

  private ServerProcess start(int nodes, boolean hasControllers) throws IOException {
    return ServerProcess.start(
        options.jar(),
        options.store(),
        options.jvmFlags(),
        List.of(
            "--nodes",
            Integer.toString(nodes),
            "--controllers",
            hasControllers ? "*" : "-*",
            "--scheduler=" + hasControllers));
  }

  private ApiClient connect(ServerProcess server) throws Exception {
    SSLContext tls = AdminTlsContext.of(server.kubeconfig());
    return new ApiClient(tls, server.address(), threads);
  }

  private static void awaitNodes(ApiClient client, int nodes) {
    awaitUntil(
        nodes + " nodes are ready",
        () ->
            client.send("GET", NODES, "").split("\"reason\":\"KubeletReady\"", -1).length > nodes);
  }

  private static void awaitUntil(String what, BooleanSupplier condition) {
    long end = System.nanoTime() + TIMEOUT_NANOS;
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - end > 0) {
        throw new IllegalStateException("not in time: " + what);
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
    }
  }

  private static String workload(String name, int replicas) {
    return """
    {"metadata":{"name":"%s"},"spec":{"replicas":%d,"selector":{"matchLabels":{"app":"%s"}},\
    "template":{"metadata":{"labels":{"app":"%s"}},"spec":{"containers":[{"name":"main",\
    "image":"example.org/app:1","resources":{"requests":{"cpu":"10m","memory":"16Mi"}}}]}}}}\
    """
        .formatted(name, replicas, name, name);
  }

  private String deploymentSeconds(ApiClient client, ServerProcess server) {
    List<Double> seconds = new ArrayList<>();
    for (int i = 0; i < options.rounds(); i++) {
      String name = "round-" + i;
      long began = System.nanoTime();
      client.send("POST", DEPLOYMENTS, workload(name, REPLICAS));
      awaitUntil(
          "the Deployment is available",
          () ->
              client
                  .send("GET", DEPLOYMENTS + "/" + name, "")
                  .contains("\"availableReplicas\":" + REPLICAS));
      seconds.add((System.nanoTime() - began) / 1e9);
      client.send("DELETE", DEPLOYMENTS + "/" + name, "");
      awaitUntil("its pods are gone", () -> isEmpty(client, PODS + "?limit=1"));
    }
    return Report.medianAndRange(seconds);
  }

  private static boolean isEmpty(ApiClient client, String path) {
    return client.send("GET", path, "").contains("\"items\":[]");
  }

  private String podsPerSecond(ApiClient client, ServerProcess server) {
    List<Double> rates = new ArrayList<>();
    for (int i = 0; i < options.rounds(); i++) {
      long began = System.nanoTime();
      scheduleAll(client, options.pods());
      rates.add(options.pods() / ((System.nanoTime() - began) / 1e9));
      client.send("DELETE", REPLICA_SETS, "");
      awaitUntil("the pods are gone", () -> isEmpty(client, PODS + "?limit=1"));
    }
    return Report.medianAndRange(rates);
  }

  /// Creates pods by ReplicaSets, and waits until all are assigned to nodes.
  private static void scheduleAll(ApiClient client, int pods) {
    int sets = 10;
    for (int i = 0; i < sets; i++) {
      client.send("POST", REPLICA_SETS, workload("set-" + i, pods / sets));
    }
    awaitUntil(
        "all pods exist",
        () ->
            IntStream.range(0, sets)
                .allMatch(
                    i ->
                        client
                            .send("GET", REPLICA_SETS + "/set-" + i, "")
                            .contains("\"status\":{\"replicas\":" + pods / sets)));
    awaitUntil(
        "all pods are scheduled",
        () -> isEmpty(client, PODS + "?limit=1&fieldSelector=spec.nodeName%3D"));
  }

  private String reactionMillis(ApiClient client, ServerProcess server) {
    createReplicaSets(client, "warm-up-", WARM_UP_CHANGES);
    ReactionTimes times = new ReactionTimes(client, REPLICA_SETS, PODS);
    createReplicaSets(client, "reaction-", CHANGES);
    awaitUntil("each has a pod", () -> times.count() == CHANGES);
    List<Double> millis = times.millis();
    return Report.number(millis.get(millis.size() / 2))
        + ", "
        + Report.number(millis.get(millis.size() * 99 / 100));
  }

  /// Creates ReplicaSets of one pod each, at an even rate.
  private static void createReplicaSets(ApiClient client, String prefix, int count) {
    long began = System.nanoTime();
    for (int i = 0; i < count; i++) {
      client.send("POST", REPLICA_SETS, workload(prefix + i, 1));
      long next = began + TimeUnit.SECONDS.toNanos(i + 1L) / CHANGES_PER_SECOND;
      LockSupport.parkNanos(next - System.nanoTime());
    }
  }

  private void measureIdle(Report report) throws Exception {
    int nodes = options.nodes() * 5;
    try (ServerProcess server = start(nodes, true);
        ApiClient client = connect(server)) {
      awaitNodes(client, nodes);
      scheduleAll(client, options.idlePods());
      awaitUntil(
          "all pods run",
          () -> isEmpty(client, PODS + "?limit=1&fieldSelector=status.phase%3DPending"));
      TimeUnit.SECONDS.sleep(IDLE_SECONDS);
      double cpu = server.cpuMillis();
      TimeUnit.SECONDS.sleep(IDLE_SECONDS);
      double cores = (server.cpuMillis() - cpu) / 1e3 / IDLE_SECONDS;
      report.addValue(
          "%,d nodes and %,d pods at rest: processors, heap in MiB"
              .formatted(nodes, options.idlePods()),
          Report.target("0.5, 2,048"),
          Report.number(cores) + ", " + Report.number(server.heapAfterCollection()));
    }
  }
}
