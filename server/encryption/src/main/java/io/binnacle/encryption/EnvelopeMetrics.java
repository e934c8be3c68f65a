package io.binnacle.encryption;

import static io.binnacle.encryption.EncryptionMetrics.TABLE;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.encryption.EncryptionMetrics.Direction;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// Which keys of key services are used, with kube-apiserver's names and labels. Thread-safe.
public final class EnvelopeMetrics {
  private static final String PREFIX = "apiserver_envelope_encryption_";

  /// A service may have a new key every minute. The series of those used longest ago are removed.
  private static final int MAX_SERIES = 100;

  private final String server;
  private final Clock clock;
  private final Counter uses;
  private final Gauge lastUses;
  private final Gauge lastStatuses;
  private final Counter invalidIds;
  private final Gauge cacheSizes;

  /// The labels of the series, those used last at the end.
  private final SequencedMap<Use, String[]> useLabels = new LinkedHashMap<>(16, 0.75f, true);

  private final SequencedMap<Key, String[]> statusLabels = new LinkedHashMap<>(16, 0.75f, true);

  private record Key(String provider, String id) {}

  private record Use(Key key, Direction direction) {}

  EnvelopeMetrics(MetricRegistry registry, String server, Clock clock) {
    this.server = hash(server);
    this.clock = clock;
    uses = registry.counter(TABLE.get(PREFIX + "key_id_hash_total"));
    lastUses = registry.gauge(TABLE.get(PREFIX + "key_id_hash_last_timestamp_seconds"));
    lastStatuses = registry.gauge(TABLE.get(PREFIX + "key_id_hash_status_last_timestamp_seconds"));
    invalidIds = registry.counter(TABLE.get(PREFIX + "invalid_key_id_from_status_total"));
    cacheSizes = registry.gauge(TABLE.get(PREFIX + "dek_source_cache_size"));
  }

  private static String hash(String text) {
    return text.isEmpty() ? "" : "sha256:" + Sha256.hex(text);
  }

  /// Records that a value was encrypted or decrypted with a key of a provider.
  public synchronized void recordUse(Direction direction, String provider, String keyId) {
    String[] labels =
        useLabels.computeIfAbsent(
            new Use(new Key(provider, keyId), direction),
            _ -> new String[] {direction.label(), provider, hash(keyId), server});
    uses.labelValues(labels).inc();
    lastUses.labelValues(labels).set(clock.millis() / 1e3);
    if (useLabels.size() > MAX_SERIES) {
      String[] oldest = useLabels.pollFirstEntry().getValue();
      uses.remove(oldest);
      lastUses.remove(oldest);
    }
  }

  /// Records the key that a provider names as its current one.
  public synchronized void recordCurrentKey(String provider, String keyId) {
    String[] labels =
        statusLabels.computeIfAbsent(
            new Key(provider, keyId), _ -> new String[] {provider, hash(keyId), server});
    lastStatuses.labelValues(labels).set(clock.millis() / 1e3);
    if (statusLabels.size() > MAX_SERIES) {
      lastStatuses.remove(statusLabels.pollFirstEntry().getValue());
    }
  }

  /// @param error `empty` or `too_long`
  public void countInvalidKeyId(String provider, String error) {
    invalidIds.labelValues(provider, error).inc();
  }

  /// Sets how many decrypted data keys of a provider are in memory.
  public void setCacheSize(String provider, int size) {
    cacheSizes.labelValues(provider).set(size);
  }
}
