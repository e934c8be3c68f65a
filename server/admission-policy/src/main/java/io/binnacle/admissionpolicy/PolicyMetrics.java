package io.binnacle.admissionpolicy;

import io.binnacle.kernel.metrics.Histogram;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.binnacle.kernel.metrics.MetricTable;
import io.prometheus.metrics.core.metrics.Counter;

/// The metrics `apiserver_validating_admission_policy_*` and
/// `apiserver_mutating_admission_policy_*`, with kube-apiserver's names, labels and buckets.
/// Thread-safe.
final class PolicyMetrics {
  private static final MetricTable TABLE = new MetricTable(PolicyMetrics.class);

  final Counter validations;
  final Histogram validationDuration;
  final Counter mutations;
  final Histogram mutationDuration;

  PolicyMetrics(MetricRegistry registry) {
    validations = registry.counter(TABLE.get("apiserver_validating_admission_policy_check_total"));
    validationDuration =
        registry.histogram(
            TABLE.get("apiserver_validating_admission_policy_check_duration_seconds"));
    mutations = registry.counter(TABLE.get("apiserver_mutating_admission_policy_check_total"));
    mutationDuration =
        registry.histogram(TABLE.get("apiserver_mutating_admission_policy_check_duration_seconds"));
  }
}
