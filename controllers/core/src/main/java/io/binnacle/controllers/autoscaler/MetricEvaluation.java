package io.binnacle.controllers.autoscaler;

import io.binnacle.apimachinery.selector.GoLabelSelector;
import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.autoscaler.ReplicaCalculation.Proposal;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ApiResource;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Calculates the number of replicas that each metric of an autoscaler requires.
///
/// @param pods the pods of its workload
/// @param selector the text of the selector of these pods
/// @param existing how many replicas the workload has
/// @param served the resources that the server serves
record MetricEvaluation(
    MetricsApis apis,
    List<ObjectValue> pods,
    String selector,
    int existing,
    ReplicaCalculation calculation,
    List<ApiResource> served,
    HpaSettings settings,
    Instant now) {
  private static final String NO_PODS =
      "no pods returned by selector while calculating replica count";
  private static final Set<String> OPERATORS = Set.of("In", "NotIn", "Exists", "DoesNotExist");

  /// Returns the number of replicas that a metric requires.
  ///
  /// @param metric an entry of `spec.metrics`
  /// @throws SpiException when the metric is not available
  MetricProposal evaluate(ObjectValue metric) throws SpiException {
    String type = metric.text("type").orElse("");
    return switch (type) {
      case "Resource" -> evaluateResource(type, source(metric, "resource"));
      case "ContainerResource" -> evaluateResource(type, source(metric, "containerResource"));
      case "Pods" -> evaluatePods(source(metric, "pods"));
      case "Object" -> evaluateObject(source(metric, "object"));
      case "External" -> evaluateExternal(source(metric, "external"));
      default -> throw MetricFailure.of("unknown metric source type \"%s\"".formatted(type));
    };
  }

  private static ObjectValue source(ObjectValue metric, String field) {
    return metric.object(field).orElse(ObjectValue.empty());
  }

  private static MetricProposal proposal(
      int replicas, String description, String type, ObjectValue identity, ObjectValue current) {
    String field = Character.toLowerCase(type.charAt(0)) + type.substring(1);
    ObjectValue status =
        ObjectValue.builder()
            .put("type", type)
            .put(field, identity.with("current", current))
            .build();
    return new MetricProposal(replicas, description, status);
  }

  private MetricProposal evaluateResource(String type, ObjectValue source) throws SpiException {
    String resource = source.text("name").orElse("");
    Optional<Long> average = PodMetric.milli(source.at("target", "averageValue"));
    String what = "failed to get " + resource + (average.isPresent() ? " usage" : " utilization");
    try {
      Proposal proposal = proposeByResource(source, resource, average);
      Quantity.Format format =
          resource.equals("memory") ? Quantity.Format.BINARY_SI : Quantity.Format.DECIMAL_SI;
      ObjectValue.Builder current = ObjectValue.builder();
      proposal.usage().percent().ifPresent(percent -> current.put("averageUtilization", percent));
      current.put("averageValue", PodMetric.text(proposal.usage().average(), format));
      String container = type.equals("ContainerResource") ? " container" : "";
      return proposal(
          proposal.replicas(),
          average.isPresent()
              ? resource + " resource"
              : resource + container + " resource utilization (percentage of request)",
          type,
          source.without("target"),
          current.build());
    } catch (SpiException e) {
      throw MetricFailure.of(what, e);
    }
  }

  private Proposal proposeByResource(ObjectValue source, String resource, Optional<Long> average)
      throws SpiException {
    Optional<String> container = source.text("container");
    Map<String, PodMetric> metrics;
    try {
      metrics = apis.resourceUsage(resource, selector, container);
    } catch (SpiException e) {
      throw MetricFailure.of("unable to get metrics for resource " + resource, e);
    }
    PodGroups groups = groupPods(metrics, resource.equals("cpu"));
    UsageTarget target =
        average.isPresent()
            ? new UsageTarget.Average(average.get())
            : new UsageTarget.Utilization(
                source.integer("target", "averageUtilization").orElse(0L),
                PodRequests.of(pods, resource, container));
    return calculation.byPods(target, groups);
  }

  private PodGroups groupPods(Map<String, PodMetric> metrics, boolean isCpu) throws SpiException {
    if (pods.isEmpty()) {
      throw MetricFailure.of(NO_PODS);
    }
    PodGroups groups = PodGroups.of(pods, metrics, isCpu, settings, now);
    if (groups.values().isEmpty()) {
      throw MetricFailure.of("did not receive metrics for targeted pods (pods might be unready)");
    }
    return groups;
  }

  private MetricProposal evaluatePods(ObjectValue source) throws SpiException {
    String name = metricName(source);
    String query = metricSelector(source);
    Map<String, PodMetric> metrics;
    try {
      metrics = apis.podMetrics(name, selector, query);
    } catch (SpiException e) {
      throw MetricFailure.of("unable to get metric " + name, e);
    }
    long target = PodMetric.milli(source.at("target", "averageValue")).orElse(0L);
    Proposal proposal =
        calculation.byPods(new UsageTarget.Average(target), groupPods(metrics, /* isCpu= */ false));
    return proposal(
        proposal.replicas(),
        "pods metric " + name,
        "Pods",
        source.without("target"),
        amount("averageValue", proposal.usage().average()));
  }

  private static String metricName(ObjectValue source) {
    return source.text("metric", "name").orElse("");
  }

  /// The API server does not validate this selector. Without it, the query would match all series.
  private static String metricSelector(ObjectValue source) throws SpiException {
    for (ObjectValue expression : source.objects("metric", "selector", "matchExpressions")) {
      String operator = expression.text("operator").orElse("");
      if (!OPERATORS.contains(operator)) {
        throw MetricFailure.of("\"%s\" is not a valid label selector operator".formatted(operator));
      }
    }
    Optional<ObjectValue> selector = source.object("metric", "selector");
    return selector.isEmpty() ? "" : LabelSelector.of(selector).toString();
  }

  private static ObjectValue amount(String field, long milli) {
    return ObjectValue.of(field, Value.of(PodMetric.text(milli, Quantity.Format.DECIMAL_SI)));
  }

  private MetricProposal evaluateObject(ObjectValue source) throws SpiException {
    String query = metricSelector(source);
    Optional<Long> total = targetOfType("Value", source, "value");
    Optional<Long> share = targetOfType("AverageValue", source, "averageValue");
    if (total.isPresent()) {
      String description =
          source.text("describedObject", "kind").orElse("") + " metric " + metricName(source);
      return proposeByTotal(
          "Object", source, objectMetric(source, query), total.get(), description);
    }
    if (share.isPresent()) {
      return proposeByShare("Object", source, objectMetric(source, query), share.get());
    }
    throw MetricFailure.noTarget("object");
  }

  private static Optional<Long> targetOfType(String type, ObjectValue source, String field) {
    return PodMetric.milli(source.at("target", field))
        .filter(_ -> source.hasTextAt(type, "target", "type"));
  }

  private long objectMetric(ObjectValue source, String query) throws SpiException {
    ObjectValue described = source.object("describedObject").orElse(ObjectValue.empty());
    String name = described.text("name").orElse("");
    try {
      GroupVersionResource resource = ScaleTarget.resourceOf(described, served, apis.client());
      return apis.objectMetric(metricName(source), resource, name, query);
    } catch (SpiException e) {
      // Kubernetes has the parts of this message in the wrong order.
      throw MetricFailure.of(
          "unable to get metric %s: %s on %s %s/%s"
              .formatted(
                  metricName(source),
                  described.text("kind").orElse(""),
                  apis.namespace(),
                  name,
                  e.getMessage()));
    }
  }

  /// Unlike for an `Object` metric, the target's type does not matter.
  private MetricProposal evaluateExternal(ObjectValue source) throws SpiException {
    Optional<Long> share = PodMetric.milli(source.at("target", "averageValue"));
    Optional<Long> total = PodMetric.milli(source.at("target", "value"));
    if (share.isPresent()) {
      return proposeByShare("External", source, externalMetric(source), share.get());
    }
    if (total.isPresent()) {
      return proposeByTotal(
          "External", source, externalMetric(source), total.get(), describeExternal(source));
    }
    throw MetricFailure.noTarget("external");
  }

  private long externalMetric(ObjectValue source) throws SpiException {
    String query = metricSelector(source);
    try {
      return apis.externalMetric(metricName(source), query);
    } catch (SpiException e) {
      throw MetricFailure.of(
          "unable to get external metric %s/%s/%s"
              .formatted(apis.namespace(), metricName(source), goSelector(source)),
          e);
    }
  }

  private static String describeExternal(ObjectValue source) {
    return "external metric %s(%s)".formatted(metricName(source), goSelector(source));
  }

  private static String goSelector(ObjectValue source) {
    return GoLabelSelector.format(source.object("metric", "selector"));
  }

  /// Returns the proposal for a target per replica. Kubernetes calls every such metric external.
  private MetricProposal proposeByShare(String type, ObjectValue source, long value, long share) {
    return proposal(
        calculation.byShare(value, share, existing),
        describeExternal(source),
        type,
        source.without("target"),
        amount("averageValue", Math.ceilDiv(value, Math.max(1, existing))));
  }

  /// Returns the proposal for a target of the whole workload.
  private MetricProposal proposeByTotal(
      String type, ObjectValue source, long value, long total, String description)
      throws SpiException {
    if (pods.isEmpty() && !calculation.isTolerated((double) value / total)) {
      throw MetricFailure.of("unable to calculate ready pods: " + NO_PODS);
    }
    int ready =
        (int)
            pods.stream()
                .filter(pod -> Pods.phase(pod).equals("Running") && Pods.isReady(pod))
                .count();
    return proposal(
        calculation.byValue(value, total, ready),
        description,
        type,
        source.without("target"),
        amount("value", value));
  }
}
