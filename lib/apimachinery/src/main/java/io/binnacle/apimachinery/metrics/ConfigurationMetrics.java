package io.binnacle.apimachinery.metrics;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.spi.Meters;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Which content of a configuration file is in force, and how often it was loaded again, by
/// kube-apiserver's names. Thread-safe.
public final class ConfigurationMetrics {
  private static final String SERVER_LABEL = "apiserver_id_hash";

  private final Meters meters;
  private final Clock clock;
  private final String prefix;
  private final String server;
  private final Meters.InfoMetric configuration;
  private final Map<String, Instant> reloads = new ConcurrentHashMap<>();

  /// @param subject what is configured, such as `authorization`
  /// @param server the server's id
  public ConfigurationMetrics(Meters meters, Clock clock, String subject, String server) {
    this.meters = meters;
    this.clock = clock;
    this.prefix = "apiserver_" + subject + "_config_controller_";
    this.server = hash(server.getBytes(StandardCharsets.UTF_8));
    this.configuration = meters.info(prefix + "last_config", "hash", SERVER_LABEL, this.server);
  }

  private static String hash(byte[] content) {
    return "sha256:" + Sha256.hex(content);
  }

  /// Counts that a changed file was loaded, or refused.
  public void countReload(boolean success) {
    String status = success ? "success" : "failure";
    meters
        .counter(prefix + "automatic_reloads", "status", status, SERVER_LABEL, server)
        .increment();
    boolean isFirst = reloads.put(status, clock.instant()) == null;
    if (isFirst) {
      meters.gauge(
          prefix + "automatic_reload_last_timestamp_seconds",
          () -> reloads.getOrDefault(status, Instant.EPOCH).toEpochMilli() / 1e3,
          "status",
          status,
          SERVER_LABEL,
          server);
    }
  }

  /// Sets which content is in force.
  public void setConfiguration(byte[] file) {
    configuration.set(hash(file));
  }
}
