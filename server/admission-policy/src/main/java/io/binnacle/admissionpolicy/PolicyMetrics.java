package io.binnacle.admissionpolicy;

import io.binnacle.kernel.metrics.Histogram;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.prometheus.metrics.core.metrics.Counter;
import java.time.Duration;

/// The metrics `apiserver_validating_admission_policy_*` and
/// `apiserver_mutating_admission_policy_*`, with kube-apiserver's names, labels and buckets.
/// Thread-safe.
final class PolicyMetrics {
  private static final double[] BUCKETS = {0.0000005, 0.001, 0.01, 0.1, 1.0};

  private final Counter validations;
  private final Histogram validationDuration;
  private final Counter mutations;
  private final Histogram mutationDuration;

  PolicyMetrics(MetricRegistry registry) {
    String[] validationLabels = {"policy", "policy_binding", "error_type", "enforcement_action"};
    validations =
        counter(
            registry,
            "validating",
            "Validation admission policy check total, labeled by policy and further identified by"
                + " binding and enforcement action taken.",
            validationLabels);
    validationDuration =
        histogram(
            registry,
            "validating",
            "Validation admission latency for individual validation expressions in seconds, labeled"
                + " by policy and further including binding and enforcement action taken.",
            validationLabels);
    String[] mutationLabels = {"policy", "policy_binding", "error_type"};
    mutations =
        counter(
            registry,
            "mutating",
            "Mutation admission policy check total, labeled by policy and further identified by"
                + " binding.",
            mutationLabels);
    mutationDuration =
        histogram(
            registry,
            "mutating",
            "Mutation admission latency for individual mutation expressions in seconds, labeled by"
                + " policy and binding.",
            mutationLabels);
  }

  private static Counter counter(
      MetricRegistry registry, String type, String help, String... labels) {
    return registry.counter("apiserver_" + type + "_admission_policy_check_total", help, labels);
  }

  private static Histogram histogram(
      MetricRegistry registry, String type, String help, String... labels) {
    return registry.histogram(
        "apiserver_" + type + "_admission_policy_check_duration_seconds", help, BUCKETS, labels);
  }

  /// Records a validation that a request did not meet, or that failed.
  ///
  /// @param errorType `invalid_error`, `compile_error` or `out_of_budget`
  /// @param action what was done about it: `deny`, `warn`, `audit`, or `allow` for ignored failures
  void observeValidation(
      String policy, String binding, String errorType, String action, Duration duration) {
    validations.labelValues(policy, binding, errorType, action).inc();
    validationDuration
        .labelValues(policy, binding, errorType, action)
        .observe(duration.toNanos() / 1e9);
  }

  /// Records a mutation.
  ///
  /// @param errorType `no_error` if it succeeded
  void observeMutation(String policy, String binding, String errorType, Duration duration) {
    mutations.labelValues(policy, binding, errorType).inc();
    mutationDuration.labelValues(policy, binding, errorType).observe(duration.toNanos() / 1e9);
  }
}
