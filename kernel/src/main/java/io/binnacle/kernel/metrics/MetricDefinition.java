package io.binnacle.kernel.metrics;

import java.util.List;

/// An entry of a [MetricTable].
///
/// @param labels in the order in which callers pass their values
/// @param buckets the upper bounds of a histogram in ascending order, without infinity
public record MetricDefinition(
    MetricType type, String name, List<String> labels, List<Double> buckets, String help) {
  public enum MetricType {
    COUNTER,
    GAUGE,
    HISTOGRAM,
    SUMMARY
  }

  String[] labelNames() {
    return labels.toArray(new String[0]);
  }
}
