package io.binnacle.encryption;

import io.binnacle.kernel.metrics.Histogram;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.binnacle.spi.SpiException;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import java.time.Clock;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The metrics of encryption at rest, with kube-apiserver's names and labels. Thread-safe.
public final class EncryptionMetrics {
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
    operations =
        registry.counter(
            "apiserver_storage_transformation_operations_total",
            "Total number of transformations. Successful transformation will have a"
                + " status 'OK' and a varied status string when the transformation fails. The"
                + " status, resource, and transformation_type fields can be used for alerting"
                + " purposes. For example, you can monitor for encryption/decryption failures"
                + " using the transformation_type (e.g., from_storage for decryption and"
                + " to_storage for encryption). Additionally, these fields can be used to ensure"
                + " that the correct transformers are applied to each resource.",
            "resource",
            "transformation_type",
            "transformer_prefix",
            "status");
    durations =
        registry.histogram(
            "apiserver_storage_transformation_duration_seconds",
            "Latencies in seconds of value transformation operations.",
            MetricRegistry.doublingBuckets(5e-6, 25),
            "transformation_type",
            "transformer_prefix");
    cacheMisses =
        registry.counter(
            "apiserver_storage_envelope_transformation_cache_misses_total",
            "Total number of cache misses while accessing key decryption key(KEK).");
    providerCalls =
        registry.histogram(
            "apiserver_envelope_encryption_kms_operations_latency_seconds",
            "KMS operation duration with gRPC error code status total.",
            MetricRegistry.doublingBuckets(0.0001, 20),
            "provider_name",
            "method_name",
            "grpc_status_code");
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
