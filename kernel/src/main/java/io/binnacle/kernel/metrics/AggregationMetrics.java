package io.binnacle.kernel.metrics;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Map;
import java.util.function.Supplier;

/// The metrics of aggregated APIs, with kube-apiserver's names and labels. Thread-safe.
public final class AggregationMetrics {
  /// The registry of the counter. A single registry does not accept a counter `x_total` beside a
  /// gauge `x`.
  private final PrometheusMeterRegistry counters =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  private final PrometheusRegistry gauges;
  private final Counter unavailable;

  AggregationMetrics(PrometheusRegistry gauges) {
    this.gauges = gauges;
    this.unavailable =
        Counter.builder()
            .name("aggregator_unavailable_apiservice_total")
            .help(
                "Counter of APIServices which are marked as unavailable broken down by APIService"
                    + " name and reason.")
            .labelNames("name", "reason")
            .withoutExemplars()
            .register(counters.getPrometheusRegistry());
  }

  /// Registers the gauge of unavailable APIServices. To be called once.
  ///
  /// @param availability returns whether each APIService is available, by its name
  public void registerAvailability(Supplier<Map<String, Boolean>> availability) {
    GaugeWithCallback.builder()
        .name("aggregator_unavailable_apiservice")
        .help(
            "Gauge of APIServices which are marked as unavailable broken down by APIService name.")
        .labelNames("name")
        .callback(
            value ->
                availability
                    .get()
                    .forEach((name, isAvailable) -> value.call(isAvailable ? 0 : 1, name)))
        .register(gauges);
  }

  /// Counts an APIService that is no longer available.
  public void countUnavailable(String name, String reason) {
    unavailable.labelValues(name, reason).inc();
  }

  /// Returns the counter in Prometheus' text format.
  String scrapeCounters() {
    return counters.scrape();
  }
}
