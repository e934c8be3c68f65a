package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;

/// Starts the built jar, and measures how long the renewals of Leases take while another client
/// requests very many lists at the same time. Both clients are ordinary users of one priority
/// level.
public final class FairnessBenchmark {
  private static final String PODS = "/api/v1/namespaces/default/pods";
  private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/default/leases";
  private static final String LEASE =
      """
      {"apiVersion":"coordination.k8s.io/v1","kind":"Lease","metadata":{"name":"lock-%d"%s},
      "spec":{"holderIdentity":"a","leaseDurationSeconds":15,"leaseTransitions":%d}}\
      """;
  private static final String RIGHTS =
      """
      {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"ClusterRoleBinding",
      "metadata":{"name":"fairness"},
      "roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"ClusterRole","name":"cluster-admin"},
      "subjects":[{"apiGroup":"rbac.authorization.k8s.io","kind":"User","name":"lister"},
      {"apiGroup":"rbac.authorization.k8s.io","kind":"User","name":"holder"}]}\
      """;
  private static final Pattern VERSION = Pattern.compile("\"resourceVersion\":\"\\d+\"");
  private static final int CONNECTIONS = 8;

  /// Several, so that there are enough renewals for a 99th percentile even if each takes long.
  private static final int LEASE_COUNT = 10;

  private static final long RENEWAL_MILLIS = 200;
  private static final long RETRY_MILLIS = 1_000;
  private static final int WARM_UP_SECONDS = 10;
  private static final int TOO_MANY_REQUESTS = 429;

  private final FairnessOptions options;
  private final List<ApiClient> clients;
  private final ApiClient holder;
  private final Report report = new Report();

  private FairnessBenchmark(FairnessOptions options, List<ApiClient> clients, ApiClient holder) {
    this.options = options;
    this.clients = clients;
    this.holder = holder;
  }

  public static void main(String[] arguments) throws Exception {
    FairnessOptions options =
        Flags.parseOrExit(arguments, FairnessOptions::parse, FairnessOptions.USAGE);
    System.out.print(run(options));
  }

  /// Measures everything and returns the results as a Markdown table.
  static String run(FairnessOptions options) throws Exception {
    try (ServerProcess server =
            ServerProcess.start(
                options.jar(), options.store(), options.jvmFlags(), options.serverArguments());
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        ExecutorService ownThreads = Executors.newCachedThreadPool()) {
      SSLContext tls = AdminTlsContext.of(server.kubeconfig());
      List<ApiClient> clients =
          IntStream.range(0, CONNECTIONS)
              .mapToObj(_ -> new ApiClient(tls, server.address(), threads))
              .toList();
      // The busy client's threads must not delay the other client.
      try (ApiClient holder = new ApiClient(tls, server.address(), ownThreads)) {
        FairnessBenchmark fairness = new FairnessBenchmark(options, clients, holder);
        fairness.createObjects(threads);
        fairness.measure(threads);
        return fairness.report.table();
      } finally {
        clients.forEach(ApiClient::close);
      }
    }
  }

  private void createObjects(ExecutorService threads) throws Exception {
    holder.send("POST", "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", RIGHTS);
    for (int i = 0; i < LEASE_COUNT; i++) {
      holder.send("POST", LEASES, LEASE.formatted(i, "", 0));
    }
    PodManifests manifests =
        PodManifests.withStoredSize(
            manifest -> {
              int bytes = holder.send("POST", PODS, manifest).length();
              holder.send("DELETE", PODS + "/" + PodManifests.name(1), "");
              return bytes;
            });
    AtomicInteger next = new AtomicInteger();
    List<Future<?>> futures = new ArrayList<>();
    for (ApiClient client : clients) {
      futures.add(
          threads.submit(
              () -> {
                for (int i = next.getAndIncrement();
                    i < options.pods();
                    i = next.getAndIncrement()) {
                  client.send("POST", PODS, manifests.manifest(i));
                }
              }));
    }
    for (Future<?> future : futures) {
      future.get();
    }
  }

  private void measure(ExecutorService threads) throws Exception {
    addRow("renewal of a Lease", renewAll(WARM_UP_SECONDS));
    AtomicBoolean stop = new AtomicBoolean();
    LongAdder answered = new LongAdder();
    LongAdder refused = new LongAdder();
    List<Future<?>> lists = new ArrayList<>();
    for (int i = 0; i < options.lists(); i++) {
      ApiClient client = clients.get(i % clients.size());
      lists.add(
          threads.submit(
              () -> {
                while (!stop.get()) {
                  if (client.statusAs("lister", "GET", PODS, "") == TOO_MANY_REQUESTS) {
                    refused.increment();
                    // As Kubernetes' clients do after a refusal.
                    Thread.sleep(RETRY_MILLIS);
                  } else {
                    answered.increment();
                  }
                }
                return null;
              }));
    }
    TimeUnit.SECONDS.sleep(WARM_UP_SECONDS);
    answered.reset();
    refused.reset();
    addRow(
        "the same while another client requests %,d lists of %,d pods at a time"
            .formatted(options.lists(), options.pods()),
        renewAll(options.seconds()));
    report.addValue(
        "lists per second; refused",
        Report.target(""),
        Report.number((double) answered.sum() / options.seconds()) + "; " + refused.sum());
    stop.set(true);
    clients.forEach(ApiClient::close);
    for (Future<?> list : lists) {
      list.cancel(true);
    }
  }

  /// Renews the Leases for so long, and returns the milliseconds of each renewal, ascending.
  private List<Double> renewAll(int seconds) throws Exception {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    List<Future<List<Double>>> renewals = new ArrayList<>();
    try (ExecutorService ownThreads = Executors.newCachedThreadPool()) {
      for (int i = 0; i < LEASE_COUNT; i++) {
        int number = i;
        renewals.add(ownThreads.submit(() -> renew(number, end)));
      }
    }
    List<Double> millis = new ArrayList<>();
    for (Future<List<Double>> ofOneLease : renewals) {
      millis.addAll(ofOneLease.get());
    }
    return millis.stream().sorted().toList();
  }

  private List<Double> renew(int number, long end) throws InterruptedException {
    List<Double> millis = new ArrayList<>();
    String path = LEASES + "/lock-" + number;
    TimeUnit.MILLISECONDS.sleep(number * RENEWAL_MILLIS / LEASE_COUNT);
    String lease = holder.send("GET", path, "");
    for (int i = 0; System.nanoTime() - end < 0; i++) {
      long began = System.nanoTime();
      lease = holder.sendAs("holder", "PUT", path, LEASE.formatted(number, version(lease), i));
      millis.add((System.nanoTime() - began) / 1e6);
      TimeUnit.MILLISECONDS.sleep(RENEWAL_MILLIS);
    }
    return millis;
  }

  /// Returns the field with the version of a Lease.
  private static String version(String lease) {
    Matcher version = VERSION.matcher(lease);
    if (!version.find()) {
      throw new IllegalStateException("no resourceVersion: " + lease);
    }
    return "," + version.group();
  }

  private void addRow(String work, List<Double> millis) {
    report.addValue(
        "%s: median, p99, worst of %,d, ms".formatted(work, millis.size()),
        Report.target("p99 1,000"),
        "%s, %s, %s"
            .formatted(
                Report.number(millis.get(millis.size() / 2)),
                Report.number(millis.get(millis.size() * 99 / 100)),
                Report.number(millis.getLast())));
  }
}
