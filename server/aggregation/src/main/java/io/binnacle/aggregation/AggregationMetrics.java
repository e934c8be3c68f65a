package io.binnacle.aggregation;

import io.binnacle.kernel.metrics.MetricRegistry;
import io.prometheus.metrics.core.metrics.Counter;
import java.util.Map;
import java.util.function.Supplier;

/// The metrics of aggregated APIs, with kube-apiserver's names and labels. Thread-safe.
public final class AggregationMetrics {
  private final MetricRegistry registry;
  private final Counter unavailable;

  public AggregationMetrics(MetricRegistry registry) {
    this.registry = registry;
    this.unavailable =
        registry
            .newChild()
            .counter(
                "aggregator_unavailable_apiservice_total",
                "Counter of APIServices which are marked as unavailable broken down by APIService"
                    + " name and reason.",
                "name",
                "reason");
  }

  /// Registers the gauge of unavailable APIServices. To be called once.
  ///
  /// @param availability returns whether each APIService is available, by its name
  void registerAvailability(Supplier<Map<String, Boolean>> availability) {
    registry.gaugesFrom(
        "aggregator_unavailable_apiservice",
        "Gauge of APIServices which are marked as unavailable broken down by APIService name.",
        series ->
            availability
                .get()
                .forEach((name, isAvailable) -> series.call(isAvailable ? 0 : 1, name)),
        "name");
  }

  /// Counts an APIService that is no longer available.
  void countUnavailable(String name, String reason) {
    unavailable.labelValues(name, reason).inc();
  }
}
