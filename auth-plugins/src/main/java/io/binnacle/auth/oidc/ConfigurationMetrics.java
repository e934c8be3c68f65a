package io.binnacle.auth.oidc;

import io.binnacle.spi.Meters;
import io.binnacle.spi.PluginContext;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// kube-apiserver's metrics of the AuthenticationConfiguration. Thread-safe.
final class ConfigurationMetrics {
  private static final String PREFIX = "apiserver_authentication_config_controller_";

  private final Meters meters;
  private final Clock clock;
  private final String server;
  private final Meters.InfoMetric configuration;
  private final Map<String, Instant> reloads = new ConcurrentHashMap<>();

  ConfigurationMetrics(PluginContext context) {
    meters = context.kubernetesMeters();
    clock = context.clock();
    server = IssuerMetrics.hash(context.serverId());
    configuration = meters.info(PREFIX + "last_config", "hash", IssuerMetrics.SERVER, server);
  }

  /// Counts a reload of the changed file, successful or not.
  void countReload(boolean success) {
    String status = success ? "success" : "failure";
    String[] tags = {"status", status, IssuerMetrics.SERVER, server};
    meters.counter(PREFIX + "automatic_reloads", tags).increment();
    boolean isFirst = reloads.put(status, clock.instant()) == null;
    if (isFirst) {
      meters.gauge(
          PREFIX + "automatic_reload_last_timestamp_seconds",
          () -> reloads.getOrDefault(status, Instant.EPOCH).toEpochMilli() / 1e3,
          tags);
    }
  }

  /// Shows the hash of the current configuration file.
  void setConfiguration(byte[] content) {
    configuration.set(IssuerMetrics.hash(content));
  }
}
