package io.binnacle.aggregation;

import io.binnacle.kernel.metrics.MetricRegistry;
import io.binnacle.kernel.metrics.MetricTable;
import io.prometheus.metrics.core.metrics.Counter;
import java.util.Map;
import java.util.function.Supplier;

/// The metrics of aggregated APIs, with kube-apiserver's names and labels. Thread-safe.
public final class AggregationMetrics {
  private static final MetricTable TABLE = new MetricTable(AggregationMetrics.class);

  private final MetricRegistry registry;
  private final Counter unavailable;

  public AggregationMetrics(MetricRegistry registry) {
    this.registry = registry;
    this.unavailable =
        registry.newChild().counter(TABLE.get("aggregator_unavailable_apiservice_total"));
  }

  /// Registers the gauge of unavailable APIServices. To be called once.
  ///
  /// @param availability returns whether each APIService is available, by its name
  void registerAvailability(Supplier<Map<String, Boolean>> availability) {
    registry.gaugesFrom(
        TABLE.get("aggregator_unavailable_apiservice"),
        series ->
            availability
                .get()
                .forEach((name, isAvailable) -> series.call(isAvailable ? 0 : 1, name)));
  }

  /// Counts an APIService that is no longer available.
  void countUnavailable(String name, String reason) {
    unavailable.labelValues(name, reason).inc();
  }
}
