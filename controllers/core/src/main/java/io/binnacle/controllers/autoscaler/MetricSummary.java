package io.binnacle.controllers.autoscaler;

import static io.binnacle.kinds.meta.Conditions.FALSE;
import static io.binnacle.kinds.meta.Conditions.TRUE;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.views.autoscaling.v2.HorizontalPodAutoscaler;
import io.binnacle.views.autoscaling.v2.MetricSpec;
import io.binnacle.views.autoscaling.v2.MetricStatus;
import io.binnacle.views.client.TypedClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The result of evaluating all metrics of an autoscaler: the highest number of replicas that one
/// of them requires.
///
/// @param best the highest proposal; empty if a missing metric could require more replicas
/// @param statuses the entries in `status.currentMetrics`
/// @param failure why there is no proposal
record MetricSummary(Optional<MetricProposal> best, List<MetricStatus> statuses, String failure) {
  private static final String ACTIVE = "ScalingActive";

  /// The entry for an unavailable metric, so that the other entries keep their positions.
  private static final MetricStatus UNKNOWN = new MetricStatus().withType("");

  /// A metric that is not available.
  ///
  /// @param reason the reason for Events and conditions
  /// @param context what precedes the message in the Event `FailedComputeMetricsReplicas`
  private record Failure(String reason, String context, String message) {
    static Failure of(MetricSpec metric, SpiException cause) {
      String type = metric.type();
      String metricName =
          switch (type) {
            case "Resource" -> metric.resource().name() + " resource";
            case "ContainerResource" -> metric.containerResource().container() + " container";
            case "External" -> metric.external().metric().name() + " external";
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
    private static String targetContext(MetricSpec metric) {
      if (metric.object().target().type().equals("AverageValue")) {
        return "failed to get %s object metric: ".formatted(metric.object().metric().name());
      }
      String format =
          metric.external().target().averageValue().isPresent()
              ? "failed to get %s external metric: "
              : "failed to get external metric %s: ";
      return metric.external().isPresent()
          ? format.formatted(metric.external().metric().name())
          : "";
    }
  }

  /// Evaluates all metrics.
  ///
  /// @param current the number of replicas that the workload should have now
  /// @param status receives the condition `ScalingActive`
  static MetricSummary of(
      HorizontalPodAutoscaler autoscaler,
      MetricEvaluation evaluation,
      int current,
      StatusDraft status,
      TypedClient client) {
    List<MetricSpec> metrics = autoscaler.spec().metrics();
    List<MetricStatus> statuses = new ArrayList<>();
    List<Failure> failures = new ArrayList<>();
    Optional<MetricProposal> best = Optional.empty();
    for (MetricSpec metric : metrics) {
      try {
        MetricProposal proposal = evaluation.evaluate(metric);
        statuses.add(proposal.status());
        // In Kubernetes, any later proposal replaces one of 0.
        if (best.map(MetricProposal::replicas)
            .filter(most -> most != 0 && most >= proposal.replicas())
            .isEmpty()) {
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
          TRUE,
          "ValidMetricFound",
          "the HPA was able to successfully calculate a replica count from "
              + best.map(MetricProposal::description).orElse(""));
      return new MetricSummary(best, statuses, "");
    }
    Failure first = failures.getFirst();
    status.setCondition(
        ACTIVE,
        FALSE,
        first.reason(),
        "the HPA was unable to compute the replica count: " + first.message());
    return new MetricSummary(
        Optional.empty(),
        statuses,
        "invalid metrics (%d invalid out of %d), first error is: %s%s"
            .formatted(failures.size(), metrics.size(), first.context(), first.message()));
  }
}
