package io.binnacle.controllers.autoscaler;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The result of evaluating all metrics of an autoscaler: the highest number of replicas that one
/// of them requires.
///
/// @param best the highest proposal; empty if a missing metric could require more replicas
/// @param statuses the entries in `status.currentMetrics`
/// @param failure why there is no proposal
record MetricSummary(Optional<MetricProposal> best, List<ObjectValue> statuses, String failure) {
  private static final String ACTIVE = "ScalingActive";

  /// The entry for an unavailable metric, so that the other entries keep their positions.
  private static final ObjectValue UNKNOWN = ObjectValue.of("type", Value.of(""));

  /// A metric that is not available.
  ///
  /// @param reason the reason for Events and conditions
  /// @param context what precedes the message in the Event `FailedComputeMetricsReplicas`
  private record Failure(String reason, String context, String message) {
    static Failure of(ObjectValue metric, SpiException cause) {
      String type = metric.text("type").orElse("");
      String metricName =
          switch (type) {
            case "Resource" -> metric.text("resource", "name").orElse("") + " resource";
            case "ContainerResource" ->
                metric.text("containerResource", "container").orElse("") + " container";
            case "External" -> metric.text("external", "metric", "name").orElse("") + " external";
            case "Pods" -> "pods";
            default -> "object";
          };
      String message = String.valueOf(cause.getMessage());
      String context = "failed to get %s metric value: ".formatted(metricName);
      return new Failure(
          "FailedGet" + type + "Metric",
          MetricFailure.isNoTarget(cause) ? context : context + targetContext(metric),
          message);
    }

    /// Returns the words that Kubernetes adds for some types of metric and target.
    private static String targetContext(ObjectValue metric) {
      if (metric.hasTextAt("AverageValue", "object", "target", "type")) {
        return "failed to get %s object metric: "
            .formatted(metric.text("object", "metric", "name").orElse(""));
      }
      String format =
          metric.at("external", "target", "averageValue").isPresent()
              ? "failed to get %s external metric: "
              : "failed to get external metric %s: ";
      return metric.text("external", "metric", "name").map(format::formatted).orElse("");
    }
  }

  /// Evaluates all metrics.
  ///
  /// @param current the number of replicas that the workload should have now
  /// @param status receives the condition `ScalingActive`
  static MetricSummary of(
      ObjectValue autoscaler,
      MetricEvaluation evaluation,
      int current,
      StatusDraft status,
      ControllerClient client) {
    List<ObjectValue> metrics = autoscaler.objects("spec", "metrics");
    List<ObjectValue> statuses = new ArrayList<>();
    List<Failure> failures = new ArrayList<>();
    Optional<MetricProposal> best = Optional.empty();
    for (ObjectValue metric : metrics) {
      try {
        MetricProposal proposal = evaluation.evaluate(metric);
        statuses.add(proposal.status());
        if (best.filter(highest -> highest.replicas() >= proposal.replicas()).isEmpty()) {
          best = Optional.of(proposal);
        }
      } catch (SpiException e) {
        Failure failure = Failure.of(metric, e);
        client.recordEvent(autoscaler, EventType.WARNING, failure.reason(), failure.message());
        failures.add(failure);
        statuses.add(UNKNOWN);
      }
    }
    // Never scales down while a metric is missing: it could require more replicas than the others.
    boolean isTrusted =
        best.filter(proposal -> failures.isEmpty() || proposal.replicas() >= current).isPresent();
    if (isTrusted || failures.isEmpty()) {
      status.setCondition(
          ACTIVE,
          /* isTrue= */ true,
          "ValidMetricFound",
          "the HPA was able to successfully calculate a replica count from "
              + best.map(MetricProposal::description).orElse(""));
      return new MetricSummary(best, statuses, "");
    }
    Failure first = failures.getFirst();
    status.setCondition(
        ACTIVE,
        /* isTrue= */ false,
        first.reason(),
        "the HPA was unable to compute the replica count: " + first.message());
    return new MetricSummary(
        Optional.empty(),
        statuses,
        "invalid metrics (%d invalid out of %d), first error is: %s%s"
            .formatted(failures.size(), metrics.size(), first.context(), first.message()));
  }
}
