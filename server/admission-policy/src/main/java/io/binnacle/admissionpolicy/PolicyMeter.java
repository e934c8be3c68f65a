package io.binnacle.admissionpolicy;

import java.time.Duration;

/// Records the metrics of a policy with one of its bindings. Thread-safe.
///
/// @param policy the policy's name
/// @param binding the binding's name
record PolicyMeter(PolicyMetrics metrics, String policy, String binding) {

  static PolicyMeter of(PolicyRequest request, SelectedPolicy.Applicable<?> selected) {
    return new PolicyMeter(
        request.context().metricRegistry().shared(PolicyMetrics.class, PolicyMetrics::new),
        selected.policy().name(),
        selected.binding().name());
  }

  /// Records a validation that a request did not meet, or that failed.
  ///
  /// @param message why the request does not meet the validation
  /// @param action what is done about it: `deny`, `warn`, `audit`, or `allow` for ignored failures
  void recordValidation(String message, String action, Duration duration) {
    String[] labels = {policy, binding, errorType(message), action};
    metrics.validations.labelValues(labels).inc();
    metrics.validationDuration.labelValues(labels).observe(duration);
  }

  void recordMutation(Duration duration) {
    observeMutation("no_error", duration);
  }

  void recordFailedMutation(String error, Duration duration) {
    observeMutation(errorType(error), duration);
  }

  private void observeMutation(String errorType, Duration duration) {
    metrics.mutations.labelValues(policy, binding, errorType).inc();
    metrics.mutationDuration.labelValues(policy, binding, errorType).observe(duration);
  }

  /// Returns the label `error_type`. Like upstream, derives it from the message, so that a
  /// validation that is merely false counts as `invalid_error`.
  private static String errorType(String message) {
    if (message.startsWith("compilation")) {
      return "compile_error";
    }
    return message.startsWith(ExpressionEvaluator.OUT_OF_BUDGET)
        ? "out_of_budget"
        : "invalid_error";
  }
}
