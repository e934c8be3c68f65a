package io.binnacle.benchmarks.load;

import java.util.function.DoubleSupplier;
import io.binnacle.benchmarks.load.Workload.Placement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Creates and deletes a [Workload], and measures how long the control plane takes.
///
/// Watching every pod or polling lists would cost the server a noticeable part of what is measured.
/// So the driver polls a few unfinished Deployments, one at a time, and lists all Deployments only
/// when those have finished or a progress report is due.
final class WorkloadDriver {
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(30);
  private static final int POLLED_DEPLOYMENTS = 20;
  private static final String UNBOUND_PODS = "/api/v1/pods?fieldSelector=spec.nodeName%3D";
  private static final Pattern ROW = Pattern.compile("\"cells\":");
  private static final Pattern REMAINING = Pattern.compile("\"remainingItemCount\":(\\d+)");

  private final DoubleSupplier serverCpuMillis;
  private final ApiClient client;
  private final ExecutorService threads;
  private final Workload workload;

  /// The columns NAME, READY and UP-TO-DATE of `kubectl get deployments`.
  private final Pattern deploymentRow;

  WorkloadDriver(
      DoubleSupplier serverCpuMillis,
      ApiClient client,
      ExecutorService threads,
      Workload workload) {
    this.serverCpuMillis = serverCpuMillis;
    this.client = client;
    this.threads = threads;
    this.workload = workload;
    this.deploymentRow =
        Pattern.compile("\"cells\":\\[\"" + workload.name() + "-(\\d+)\",\"(\\d+)/\\d+\",(\\d+)");
  }

  /// How far the control plane got.
  ///
  /// @param isComplete false if the time limit ended the measurement
  /// @param pods the number of pods that became ready, were bound or were deleted
  /// @param cpuMillis the control plane's CPU time
  record Result(boolean isComplete, int pods, double seconds, double cpuMillis) {
    double cpuMillisPerPod() {
      return cpuMillis / Math.max(1, pods);
    }

    double kilobytesPerPod(double bytes) {
      return bytes / 1e3 / Math.max(1, pods);
    }
  }

  /// Creates the namespaces, and waits until they accept pods.
  void createNamespaces(Duration limit) throws InterruptedException {
    Deadline deadline = Deadline.after(limit);
    BulkRequests requests = new BulkRequests(client, deadline);
    requests.forEach(
        workload.namespaces(),
        i ->
            requests.create(
                "/api/v1/namespaces",
                "{\"metadata\":{\"name\":\"%s\"}}".formatted(workload.namespace(i))));
    for (int i = 0; i < workload.namespaces(); i++) {
      String account = workload.namespacePath(i) + "/serviceaccounts/default";
      deadline.require(account + " exists", () -> client.status(account) == 200);
    }
  }

  /// Creates the Services and Deployments, and waits until all pods are ready or, on static nodes,
  /// bound.
  Result rollOut(Duration limit) throws Exception {
    double cpuBefore = serverCpuMillis.getAsDouble();
    Deadline deadline = Deadline.after(limit);
    Future<Boolean> creation = threads.submit(() -> createDeployments(deadline));
    int[] pods = new int[workload.deployments()];
    List<Integer> unfinished = unfinished(pods);
    while (!unfinished.isEmpty() && !deadline.hasPassed()) {
      awaitSome(unfinished, pods, deadline.atMost(REPORT_INTERVAL));
      if (creation.isDone()) {
        creation.get();
      }
      if (!unfinished(pods).isEmpty()) {
        deadline.await(() -> read("/apis/apps/v1/deployments?resourceVersion=0", pods));
      }
      unfinished = unfinished(pods);
      report(deadline, hasKubelets() ? "ready" : "created", IntStream.of(pods).sum(), cpuBefore);
    }
    boolean isComplete =
        unfinished.isEmpty()
            && (hasKubelets() || deadline.await(() -> rows(UNBOUND_PODS + "&limit=1") == 0));
    double seconds = deadline.elapsedSeconds();
    double cpuMillis = serverCpuMillis.getAsDouble() - cpuBefore;
    int unbound = isComplete || hasKubelets() ? 0 : rows(UNBOUND_PODS);
    creation.get();
    return new Result(
        isComplete, Math.max(0, IntStream.of(pods).sum() - unbound), seconds, cpuMillis);
  }

  /// Like [#rollOut], for pods without which the benchmark cannot continue.
  void rollOutCompletely(Duration limit) throws Exception {
    if (!rollOut(limit).isComplete()) {
      throw new IllegalStateException("timed out waiting for the pods of " + workload.name());
    }
  }

  private boolean hasKubelets() {
    return workload.placement() == Placement.HOLLOW_NODES;
  }

  private boolean createDeployments(Deadline deadline) throws InterruptedException {
    BulkRequests requests = new BulkRequests(client, deadline);
    requests.forEach(
        workload.deployments(),
        i -> {
          requests.create(workload.namespacePath(i) + "/services", workload.service(i));
          requests.create(workload.deploymentsPath(i), workload.deployment(i));
        });
    System.err.printf(Locale.ROOT, "# %.0f s: Deployments sent%n", deadline.elapsedSeconds());
    return true;
  }

  private List<Integer> unfinished(int[] pods) {
    return IntStream.range(0, pods.length)
        .filter(i -> pods[i] < workload.replicas(i))
        .boxed()
        .toList();
  }

  /// Waits for a random sample of Deployments. When it has finished, few others remain.
  private void awaitSome(List<Integer> unfinished, int[] pods, Deadline deadline)
      throws InterruptedException {
    List<Integer> shuffled = new ArrayList<>(unfinished);
    Collections.shuffle(shuffled);
    for (int i : shuffled.subList(0, Math.min(POLLED_DEPLOYMENTS, shuffled.size()))) {
      // Unlike a GET, a list by name succeeds before the Deployment exists.
      String path =
          workload.deploymentsPath(i)
              + "?resourceVersion=0&fieldSelector=metadata.name%3D"
              + workload.deploymentName(i);
      if (!deadline.await(() -> read(path, pods) && pods[i] >= workload.replicas(i))) {
        return;
      }
    }
  }

  /// Updates the pod counts of the listed Deployments.
  private boolean read(String path, int[] pods) {
    Matcher row = deploymentRow.matcher(client.table(path));
    while (row.find()) {
      pods[Integer.parseInt(row.group(1))] = Integer.parseInt(row.group(hasKubelets() ? 2 : 3));
    }
    return true;
  }

  private int rows(String path) {
    return (int) ROW.matcher(client.table(path)).results().count();
  }

  /// Deletes the namespaces, and waits until they are gone.
  Result deleteNamespaces(Duration limit) throws InterruptedException {
    int before = podsInCluster();
    double cpuBefore = serverCpuMillis.getAsDouble();
    Deadline deadline = Deadline.after(limit);
    BulkRequests requests = new BulkRequests(client, deadline);
    requests.forEach(workload.namespaces(), i -> requests.delete(workload.namespacePath(i)));
    int gone = 0;
    Deadline nextReport = deadline.atMost(REPORT_INTERVAL);
    while (gone < workload.namespaces() && !deadline.hasPassed()) {
      String path = workload.namespacePath(gone);
      if (nextReport.await(() -> client.status(path) == 404)) {
        gone++;
      } else {
        report(deadline, "deleted", before - podsInCluster(), cpuBefore);
        nextReport = deadline.atMost(REPORT_INTERVAL);
      }
    }
    double seconds = deadline.elapsedSeconds();
    double cpuMillis = serverCpuMillis.getAsDouble() - cpuBefore;
    return new Result(gone == workload.namespaces(), before - podsInCluster(), seconds, cpuMillis);
  }

  private int podsInCluster() throws InterruptedException {
    int[] count = new int[1];
    Deadline.after(Duration.ofMinutes(2))
        .require(
            "pods can be listed",
            () -> {
              String page = client.table("/api/v1/pods?limit=1");
              Matcher remaining = REMAINING.matcher(page);
              count[0] =
                  (ROW.matcher(page).find() ? 1 : 0)
                      + (remaining.find() ? Integer.parseInt(remaining.group(1)) : 0);
              return true;
            });
    return count[0];
  }

  private void report(Deadline deadline, String state, int pods, double cpuBefore) {
    System.err.printf(
        Locale.ROOT,
        "# %.0f s: %,d pods %s, %.0f s of CPU%n",
        deadline.elapsedSeconds(),
        pods,
        state,
        (serverCpuMillis.getAsDouble() - cpuBefore) / 1e3);
  }
}
