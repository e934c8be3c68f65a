package io.binnacle.admissionpolicy;

import io.binnacle.kernel.metrics.Histogram;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.binnacle.kernel.metrics.MetricTable;
import io.prometheus.metrics.core.metrics.Counter;
import java.time.Duration;

/// The metrics `apiserver_validating_admission_policy_*` and
/// `apiserver_mutating_admission_policy_*`, with kube-apiserver's names, labels and buckets.
/// Thread-safe.
final class PolicyMetrics {
  private static final MetricTable TABLE = new MetricTable(PolicyMetrics.class);

  private final Counter validations;
  private final Histogram validationDuration;
  private final Counter mutations;
  private final Histogram mutationDuration;

  PolicyMetrics(MetricRegistry registry) {
    validations = registry.counter(TABLE.get("apiserver_validating_admission_policy_check_total"));
    validationDuration =
        registry.histogram(
            TABLE.get("apiserver_validating_admission_policy_check_duration_seconds"));
    mutations = registry.counter(TABLE.get("apiserver_mutating_admission_policy_check_total"));
    mutationDuration =
        registry.histogram(TABLE.get("apiserver_mutating_admission_policy_check_duration_seconds"));
  }

  /// Records a validation that a request did not meet, or that failed.
  ///
  /// @param errorType `invalid_error`, `compile_error` or `out_of_budget`
  /// @param action what was done about it: `deny`, `warn`, `audit`, or `allow` for ignored failures
  void observeValidation(
      String policy, String binding, String errorType, String action, Duration duration) {
    validations.labelValues(policy, binding, errorType, action).inc();
    validationDuration.labelValues(policy, binding, errorType, action).observe(duration);
  }

  /// Records a mutation.
  ///
  /// @param errorType `no_error` if it succeeded
  void observeMutation(String policy, String binding, String errorType, Duration duration) {
    mutations.labelValues(policy, binding, errorType).inc();
    mutationDuration.labelValues(policy, binding, errorType).observe(duration);
  }
}
