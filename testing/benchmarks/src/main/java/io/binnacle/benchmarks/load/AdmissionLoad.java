package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.load.AdmissionConfigurations.WebhookKind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.DoubleSupplier;

/// Measures the creation of ConfigMaps on one server with each [Configuration] of webhooks and
/// policies in turn.
final class AdmissionLoad {
  private static final String NAMESPACE = "/api/v1/namespaces/default/";
  private static final String CONFIG_MAPS = NAMESPACE + "configmaps";

  /// How long each turn runs before it is measured.
  private static final int SETTLE_SECONDS = 1;

  private static final int UNPROCESSABLE = 422;
  private static final long POLL_MILLIS = 10;
  private static final long IN_FORCE_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final List<ApiClient> clients;
  private final DoubleSupplier cpuMillis;
  private final AdmissionOptions options;
  private final ValidatingWebhook webhook;
  private final AdmissionConfigurations configurations;
  private final AtomicInteger nextConfigMap = new AtomicInteger();

  /// @param cpuMillis the processor time that the clients' server has used so far
  AdmissionLoad(
      List<ApiClient> clients,
      DoubleSupplier cpuMillis,
      AdmissionOptions options,
      ValidatingWebhook webhook) {
    this.clients = clients;
    this.cpuMillis = cpuMillis;
    this.options = options;
    this.webhook = webhook;
    this.configurations = new AdmissionConfigurations(clients.getFirst());
  }

  /// The webhooks and policies that a server has.
  enum Configuration {
    NONE,
    /// Many of both, for other resources than ConfigMaps.
    OTHER_RESOURCES,
    /// One policy for ConfigMaps.
    POLICY,
    /// One validating webhook for ConfigMaps.
    WEBHOOK
  }

  /// The warm-up consists of whole rounds: a JVM compiles the path of a request again when another
  /// configuration takes branches that it has not seen.
  AdmissionCosts measure() throws InterruptedException {
    List<Configuration> order = options.configurations();
    long warm = System.nanoTime() + TimeUnit.SECONDS.toNanos(options.timing().warmUpSeconds());
    while (System.nanoTime() - warm < 0) {
      for (Configuration configuration : order) {
        measure(configuration);
      }
    }
    Map<Configuration, List<Double>> costs = new EnumMap<>(Configuration.class);
    for (int round = 0; round < options.timing().slices(); round++) {
      // In reverse order every second time, so that no configuration is always measured last.
      for (Configuration configuration : round % 2 == 0 ? order : order.reversed()) {
        costs.computeIfAbsent(configuration, _ -> new ArrayList<>()).add(measure(configuration));
      }
    }
    return new AdmissionCosts(costs);
  }

  /// Returns the processor time per creation, in milliseconds. Deletes the ConfigMaps afterwards,
  /// so that later turns do not pay for the garbage collection of a growing heap.
  private double measure(Configuration configuration) throws InterruptedException {
    configure(configuration);
    int slices = 1;
    ClosedLoop.Timing timing =
        new ClosedLoop.Timing(SETTLE_SECONDS, options.timing().sliceSeconds(), slices);
    Samples samples =
        new ClosedLoop(cpuMillis, timing)
            .runClients(
                clients.size(),
                client -> clients.get(client).send("POST", CONFIG_MAPS, nextConfigMap()));
    clients.getFirst().send("DELETE", CONFIG_MAPS, "");
    return samples.median();
  }

  private void configure(Configuration configuration) {
    configurations.deleteAll();
    awaitRefusal("Secret", false);
    awaitRefusal("ConfigMap", false);
    switch (configuration) {
      case NONE -> {}
      case OTHER_RESOURCES -> {
        WebhookKind[] kinds = WebhookKind.values();
        for (int i = 0; i < options.stored(); i++) {
          configurations.createWebhook(
              kinds[i % kinds.length], "webhook-" + i, "services", webhook);
          configurations.createPolicy("policy-" + i, "secrets");
        }
        awaitRefusal("Secret", true);
      }
      case POLICY -> {
        configurations.createPolicy("policy", "configmaps");
        awaitRefusal("ConfigMap", true);
      }
      case WEBHOOK -> {
        configurations.createWebhook(WebhookKind.VALIDATING, "webhook", "configmaps", webhook);
        awaitRefusal("ConfigMap", true);
      }
    }
  }

  /// Waits until the server refuses an object named `refused`, or no longer does: its webhooks and
  /// policies are then in force, or gone.
  private void awaitRefusal(String kind, boolean refused) {
    String path = NAMESPACE + kind.toLowerCase(Locale.ROOT) + "s?dryRun=All";
    String object =
        """
        {"apiVersion":"v1","kind":"%s","metadata":{"name":"refused"}}\
        """
            .formatted(kind);
    long began = System.nanoTime();
    while ((clients.getFirst().status("POST", path, object) == UNPROCESSABLE) != refused) {
      if (System.nanoTime() - began > IN_FORCE_TIMEOUT_NANOS) {
        throw new IllegalStateException(
            "a %s is %s refused".formatted(kind, refused ? "not" : "still"));
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
    }
  }

  private String nextConfigMap() {
    return """
    {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"map-%d","labels":{"app":"web"}},\
    "data":{"a.properties":"one=1\\ntwo=2","mode":"fast"}}\
    """
        .formatted(nextConfigMap.getAndIncrement());
  }
}
