package io.binnacle.auth.oidc;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.spi.Meters;
import io.binnacle.spi.PluginContext;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// kube-apiserver's metrics of one issuer. Thread-safe.
final class IssuerMetrics {
  /// The label with the hash of the server's id.
  static final String SERVER = "apiserver_id_hash";

  private static final String PREFIX = "apiserver_authentication_jwt_authenticator_";
  private static final String ISSUER = "jwt_issuer_hash";

  private final Meters meters;
  private final String issuer;
  private final String server;
  private final Meters.Timer accepted;
  private final Meters.Timer refused;
  private final Meters.InfoMetric keySet;

  /// The times of the last successful and the last failed read of keys, by result.
  private final Map<String, Instant> reads = new ConcurrentHashMap<>();

  /// Registers the metrics. Must be called only once for each issuer.
  IssuerMetrics(PluginContext context, String url) {
    meters = context.kubernetesMeters();
    issuer = hash(url);
    server = hash(context.serverId());
    accepted = meters.timer(PREFIX + "latency", ISSUER, issuer, "result", "success");
    refused = meters.timer(PREFIX + "latency", ISSUER, issuer, "result", "failure");
    keySet =
        meters.info(PREFIX + "jwks_fetch_last_key_set", "hash", ISSUER, issuer, SERVER, server);
  }

  /// Returns the hash that kube-apiserver's metrics contain instead of a text.
  static String hash(String text) {
    return text.isEmpty() ? "" : hash(text.getBytes(StandardCharsets.UTF_8));
  }

  static String hash(byte[] content) {
    return "sha256:" + Sha256.hex(content);
  }

  void recordToken(boolean isAccepted, Duration duration) {
    (isAccepted ? accepted : refused).record(duration);
  }

  /// Records a read of the provider's keys, successful or not.
  void recordKeys(boolean succeeded, Instant time) {
    String result = succeeded ? "success" : "failure";
    boolean isFirst = reads.put(result, time) == null;
    if (isFirst) {
      meters.gauge(
          PREFIX + "jwks_fetch_last_timestamp_seconds",
          () -> reads.getOrDefault(result, Instant.EPOCH).toEpochMilli() / 1e3,
          "result",
          result,
          ISSUER,
          issuer,
          SERVER,
          server);
    }
  }

  /// @param document the provider's keys as it sends them
  void setKeySet(String document) {
    keySet.set(hash(document));
  }
}
