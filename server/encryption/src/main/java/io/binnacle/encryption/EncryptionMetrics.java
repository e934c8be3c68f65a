package io.binnacle.encryption;

import io.binnacle.kernel.metrics.Histogram;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.binnacle.kernel.metrics.MetricTable;
import io.binnacle.spi.SpiException;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import java.time.Clock;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The metrics of encryption at rest, with kube-apiserver's names and labels. Thread-safe.
public final class EncryptionMetrics {
  static final MetricTable TABLE = new MetricTable(EncryptionMetrics.class);

  /// Begins the code of failures of key providers; gRPC's name of the error follows.
  public static final String GRPC = "GRPC_";

  private static final String OK = "OK";

  /// The status of a failure that no key provider has reported.
  private static final String OWN_FAILURE = "unknown-non-grpc";

  private final MetricRegistry registry;
  private final Counter operations;
  private final Histogram durations;
  private final Counter cacheMisses;
  private final Histogram providerCalls;
  private final Map<Operation, Success> successes = new ConcurrentHashMap<>();

  /// Whether values are encrypted or decrypted.
  public enum Direction {
    TO_STORAGE,
    FROM_STORAGE;

    private final String label = name().toLowerCase(Locale.ROOT);

    String label() {
      return label;
    }
  }

  private record Operation(String resource, Direction direction, String prefix) {}

  private record Success(CounterDataPoint count, Histogram.Series duration) {}

  public EncryptionMetrics(MetricRegistry registry) {
    this.registry = registry;
    operations = registry.counter(TABLE.get("apiserver_storage_transformation_operations_total"));
    durations = registry.histogram(TABLE.get("apiserver_storage_transformation_duration_seconds"));
    cacheMisses =
        registry.counter(TABLE.get("apiserver_storage_envelope_transformation_cache_misses_total"));
    providerCalls =
        registry.histogram(
            TABLE.get("apiserver_envelope_encryption_kms_operations_latency_seconds"));
  }

  /// Registers the metrics of the keys of key services. To be called once.
  ///
  /// @param server the server's id
  public EnvelopeMetrics registerEnvelopes(String server, Clock clock) {
    return new EnvelopeMetrics(registry, server, clock);
  }

  /// Records a value that was encrypted or decrypted.
  ///
  /// @param prefix the prefix of encrypted values, which names the provider or the key
  /// @param start when it began, on the monotonic clock
  public void record(String resource, Direction direction, String prefix, long start) {
    Success success =
        successes.computeIfAbsent(
            new Operation(resource, direction, prefix),
            _ ->
                new Success(
                    operations.labelValues(resource, direction.label, prefix, OK),
                    durations.labelValues(direction.label, prefix)));
    success.count().inc();
    success.duration().observe((System.nanoTime() - start) / 1e9);
  }

  /// Counts a value that could not be encrypted or decrypted.
  public void countFailure(
      String resource, Direction direction, String prefix, SpiException failure) {
    operations.labelValues(resource, direction.label, prefix, status(failure)).inc();
  }

  /// Counts a data key that a provider has to decrypt.
  public void countCacheMiss() {
    cacheMisses.inc();
  }

  /// Records a call of a key provider.
  ///
  /// @param status gRPC's name of the result, such as `OK`
  public void recordProviderCall(String provider, String method, String status, long start) {
    providerCalls.labelValues(provider, method, status).observe((System.nanoTime() - start) / 1e9);
  }

  private static String status(SpiException failure) {
    return failure.code().startsWith(GRPC) ? failure.code().substring(GRPC.length()) : OWN_FAILURE;
  }
}
