package io.binnacle.controllers.autoscaler;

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
import java.util.Locale;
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
    AutoscalerSettings settings,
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
    ObjectValue described = source.object("describedObject").orElse(ObjectValue.empty());
    String kind = described.text("kind").orElse("");
    String name = described.text("name").orElse("");
    String query = metricSelector(source);
    long value;
    try {
      GroupVersionResource resource = ScaleTarget.resourceOf(described, served, apis.client());
      value = apis.objectMetric(metricName(source), resource, name, query);
    } catch (SpiException e) {
      throw MetricFailure.of(
          "unable to get metric %s on %s %s/%s"
              .formatted(metricName(source), kind, apis.namespace(), name),
          e);
    }
    return proposeForWorkload("Object", source, value, kind + " metric " + metricName(source));
  }

  private MetricProposal evaluateExternal(ObjectValue source) throws SpiException {
    String query = metricSelector(source);
    String name = metricName(source);
    long value;
    try {
      value = apis.externalMetric(name, query);
    } catch (SpiException e) {
      throw MetricFailure.of(
          "unable to get external metric %s/%s/%s"
              .formatted(apis.namespace(), name, query.isEmpty() ? "nil" : query),
          e);
    }
    String description = "external metric " + name + "(" + (query.isEmpty() ? "nil" : query) + ")";
    return proposeForWorkload("External", source, value, description);
  }

  /// Returns the proposal of a metric that is not measured for each pod.
  private MetricProposal proposeForWorkload(
      String type, ObjectValue source, long value, String description) throws SpiException {
    Optional<Long> share = PodMetric.milli(source.at("target", "averageValue"));
    Optional<Long> total = PodMetric.milli(source.at("target", "value"));
    // If both are set, the target's type decides for an Object metric, but not for an External one.
    boolean prefersTotal =
        type.equals("Object") && total.isPresent() && source.hasTextAt("Value", "target", "type");
    if (share.isPresent() && !prefersTotal) {
      return proposal(
          calculation.byShare(value, share.get(), existing),
          description,
          type,
          source.without("target"),
          amount("averageValue", Math.ceilDiv(value, Math.max(1, existing))));
    }
    if (total.isEmpty()) {
      throw MetricFailure.of(
          "invalid %s metric source: neither a value target nor an average value target was set"
              .formatted(type.toLowerCase(Locale.ROOT)));
    }
    if (pods.isEmpty() && !calculation.isTolerated((double) value / total.get())) {
      throw MetricFailure.of("unable to calculate ready pods: " + NO_PODS);
    }
    int ready =
        (int)
            pods.stream()
                .filter(pod -> Pods.phase(pod).equals("Running") && Pods.isReady(pod))
                .count();
    return proposal(
        calculation.byValue(value, total.get(), ready),
        description,
        type,
        source.without("target"),
        amount("value", value));
  }
}
