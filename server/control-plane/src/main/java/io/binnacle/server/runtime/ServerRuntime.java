package io.binnacle.server.runtime;

import io.binnacle.apimachinery.metrics.ConfigurationMetrics;
import io.binnacle.clients.egress.EgressSelector;
import io.binnacle.clients.http.CertificateObserver;
import io.binnacle.clients.webhook.CertificateDefectReporter;
import io.binnacle.discovery.ServerVersion;
import io.binnacle.files.FileWatcher;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.kernel.time.BackgroundTasks;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.kinds.localprocess.LocalProcesses;
import io.binnacle.server.lifecycle.PostStartHooks;
import io.binnacle.server.lifecycle.ServerLifecycle;
import io.binnacle.server.lifecycle.ShutdownStage;
import io.binnacle.server.options.ServerEnvironment;
import io.binnacle.server.options.ServerNames;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.threads.CarrierGuard;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.random.RandomGenerator;

/// The surroundings in which the parts of one server run. It gives access to none of these parts.
public record ServerRuntime(
    ServerEnvironment environment,
    HostProcess process,
    ServerNames names,
    RandomGenerator random,
    Metrics metrics,
    FeatureMetrics featureMetrics,
    FileWatcher fileWatcher,
    BackgroundTasks background,
    PostStartHooks hooks,
    LocalProcesses localProcesses,
    EgressSelector egress,
    ServerLifecycle lifecycle) {

  /// [ServerLifecycle#stop] closes the result.
  public static ServerRuntime create(
      ServerOptions options, ServerEnvironment environment, HostProcess process) {
    Metrics metrics = new Metrics(MetricHelp.load());
    metrics.showVersion(ServerVersion.labels(options.features().version()));
    BackgroundTasks background = new BackgroundTasks();
    ServerLifecycle lifecycle =
        new ServerLifecycle(options.shutdown().delay(), options.shutdown().drain().longestDrain());
    lifecycle.closeAt(ShutdownStage.BACKGROUND_TASKS, background);
    lifecycle.closeAt(ShutdownStage.METRICS, metrics);
    lifecycle.closeAt(ShutdownStage.CARRIERS, CarrierGuard.acquire()::release);
    return new ServerRuntime(
        environment,
        process,
        new ServerNames(options),
        new SecureRandom(),
        metrics,
        FeatureMetrics.register(metrics),
        new FileWatcher(metrics.meters("file")),
        background,
        new PostStartHooks(),
        new LocalProcesses(System::nanoTime),
        environment.isCopy()
            ? EgressSelector.offline()
            : new EgressSelector(options.connections().egress()),
        lifecycle);
  }

  public CertificateObserver webhookCertificateDefects() {
    return CertificateDefectReporter.ofWebhooks(metrics.kubernetesMeters());
  }

  /// @param subject what a file configures, such as `encryption`
  /// @param labels the names and values of further labels
  public ConfigurationMetrics configurationMetrics(String subject, String... labels) {
    return new ConfigurationMetrics(
        metrics.kubernetesMeters(), clock(), subject, names.serverId(), labels);
  }

  public ServerTime time() {
    return environment.time();
  }

  public Clock clock() {
    return time().clock();
  }
}
