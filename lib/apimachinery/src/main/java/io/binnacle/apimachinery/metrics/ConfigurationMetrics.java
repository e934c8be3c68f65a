package io.binnacle.apimachinery.metrics;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.spi.Meters;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Which content of a configuration file is in force, and how often it was loaded again, by
/// kube-apiserver's names. Thread-safe.
public final class ConfigurationMetrics {
  private static final String SERVER_LABEL = "apiserver_id_hash";

  private final Meters meters;
  private final Clock clock;
  private final String prefix;
  private final List<String> tags;
  private final Meters.InfoMetric configuration;
  private final Map<String, Instant> reloads = new ConcurrentHashMap<>();

  /// @param subject what is configured, such as `authorization`
  /// @param server the server's id
  /// @param more the names and values of further labels
  public ConfigurationMetrics(
      Meters meters, Clock clock, String subject, String server, String... more) {
    this.meters = meters;
    this.clock = clock;
    this.prefix = "apiserver_" + subject + "_config_controller_";
    this.tags =
        Stream.concat(
                Stream.of(SERVER_LABEL, hash(server.getBytes(StandardCharsets.UTF_8))),
                Stream.of(more))
            .toList();
    this.configuration = meters.info(prefix + "last_config", "hash", tags.toArray(String[]::new));
  }

  private static String hash(byte[] content) {
    return "sha256:" + Sha256.hex(content);
  }

  /// Counts that a changed file was loaded, or refused.
  public void countReload(boolean success) {
    String status = success ? "success" : "failure";
    String[] labels =
        Stream.concat(Stream.of("status", status), tags.stream()).toArray(String[]::new);
    meters.counter(prefix + "automatic_reloads", labels).increment();
    boolean isFirst = reloads.put(status, clock.instant()) == null;
    if (isFirst) {
      meters.gauge(
          prefix + "automatic_reload_last_timestamp_seconds",
          () -> reloads.getOrDefault(status, Instant.EPOCH).toEpochMilli() / 1e3,
          labels);
    }
  }

  /// Sets which content is in force.
  public void setConfiguration(byte[] file) {
    configuration.set(hash(file));
  }
}
