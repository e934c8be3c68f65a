package io.binnacle.benchmarks.sweep;

import io.binnacle.benchmarks.load.Deadline;
import java.io.IOException;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/// Runs tasks on one control plane, and measures its CPU time. Used by one thread.
final class TrialRunner implements AutoCloseable {
  private static final Duration QUIET_WINDOW = Duration.ofMillis(80);
  private static final double QUIET_MILLIS = 12;
  private static final Duration QUIET_LIMIT = Duration.ofSeconds(5);

  private final MeasuredControlPlane target;
  private final Credentials credentials;
  private final CalledServices services;
  private final Client http2;
  private final Client http1;
  private final Set<String> namespaces = new HashSet<>();

  TrialRunner(MeasuredControlPlane target, Credentials credentials, CalledServices services)
      throws IOException, GeneralSecurityException {
    this.target = target;
    this.credentials = credentials;
    this.services = services;
    this.http2 = client(HttpClient.Version.HTTP_2);
    this.http1 = client(HttpClient.Version.HTTP_1_1);
  }

  private Client client(HttpClient.Version version) throws IOException, GeneralSecurityException {
    HttpClient http =
        HttpClient.newBuilder().sslContext(credentials.anonymous()).version(version).build();
    return new Client(http, target.plane().address(), Map.of("Content-Type", "application/json"))
        .accepting("application/json")
        .withToken(Credentials.ADMIN_TOKEN);
  }

  void createNodes() {
    IntStream.range(0, ControllerTasks.NODES).forEach(i -> ControllerTasks.createNode(http2, i));
  }

  /// Returns the milliseconds of CPU time from the start of the task until the servers are quiet.
  double measure(Task task, int size) throws Exception {
    String namespace =
        task.reads()
            .map(fixture -> fixture.name() + "-" + size)
            .orElse("trial-" + namespaces.size());
    Trial trial = new Trial(target, http2, http1, credentials, services, namespace, size);
    if (namespaces.add(namespace)) {
      http2.post("/api/v1/namespaces", "{'metadata':{'name':'" + namespace + "'}}");
      trial.awaitObjects(trial.core("serviceaccounts"), 1, "default");
      task.reads().map(Task.Fixture::create).orElse(task.prepare()).run(trial);
      awaitQuiet();
    }
    double before = target.cpuMillis();
    task.run().run(trial);
    return awaitQuiet() - before;
  }

  /// Returns the CPU time at the start of the first quiet window.
  private double awaitQuiet() throws InterruptedException {
    Deadline deadline = Deadline.after(QUIET_LIMIT);
    while (true) {
      double before = target.cpuMillis();
      Thread.sleep(QUIET_WINDOW);
      if (target.cpuMillis() - before < QUIET_MILLIS || deadline.hasPassed()) {
        return before;
      }
    }
  }

  @Override
  public void close() throws IOException {
    http1.http().shutdownNow();
    http2.http().shutdownNow();
    target.plane().close();
  }
}
