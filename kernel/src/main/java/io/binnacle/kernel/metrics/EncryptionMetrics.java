package io.binnacle.kernel.metrics;

import io.binnacle.spi.SpiException;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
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

  private final PrometheusRegistry registry;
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

  private record Success(CounterDataPoint count, DistributionDataPoint duration) {}

  EncryptionMetrics(PrometheusRegistry registry) {
    this.registry = registry;
    operations =
        Counter.builder()
            .name("apiserver_storage_transformation_operations_total")
            .help("Total number of transformations, with the status OK if they succeeded.")
            .labelNames("resource", "transformation_type", "transformer_prefix", "status")
            .withoutExemplars()
            .register(registry);
    durations =
        Histogram.builder()
            .name("apiserver_storage_transformation_duration_seconds")
            .help("Latencies in seconds of value transformation operations.")
            .labelNames("transformation_type", "transformer_prefix")
            .withoutExemplars()
            .classicOnly()
            .classicExponentialUpperBounds(5e-6, 2, 25)
            .register(registry);
    cacheMisses =
        Counter.builder()
            .name("apiserver_storage_envelope_transformation_cache_misses_total")
            .help("Total number of data keys that a key provider had to decrypt.")
            .withoutExemplars()
            .register(registry);
    providerCalls =
        Histogram.builder()
            .name("apiserver_envelope_encryption_kms_operations_latency_seconds")
            .help("KMS operation duration with gRPC error code status total.")
            .labelNames("provider_name", "method_name", "grpc_status_code")
            .withoutExemplars()
            .classicOnly()
            .classicExponentialUpperBounds(0.0001, 2, 20)
            .register(registry);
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
