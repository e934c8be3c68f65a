package io.binnacle.controllers.autoscaler;

import io.binnacle.apimachinery.selector.GoLabelSelector;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.controllers.autoscaler.ReplicaCalculation.Proposal;
import io.binnacle.kinds.meta.Selectors;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ApiResource;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.View;
import io.binnacle.views.autoscaling.v2.ContainerResourceMetricSource;
import io.binnacle.views.autoscaling.v2.CrossVersionObjectReference;
import io.binnacle.views.autoscaling.v2.MetricSpec;
import io.binnacle.views.autoscaling.v2.MetricStatus;
import io.binnacle.views.autoscaling.v2.MetricTarget;
import io.binnacle.views.autoscaling.v2.MetricValueStatus;
import io.binnacle.views.autoscaling.v2.ObjectMetricSource;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.LabelSelectorRequirement;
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
    List<Pod> pods,
    String selector,
    int existing,
    ReplicaCalculation calculation,
    List<ApiResource> served,
    HpaSettings settings,
    KubernetesVersion version,
    Instant now) {
  private static final String NO_PODS =
      "no pods returned by selector while calculating replica count";
  private static final Set<String> OPERATORS = Set.of("In", "NotIn", "Exists", "DoesNotExist");

  /// Returns the number of replicas that a metric requires.
  ///
  /// @param metric an entry of `spec.metrics`
  /// @throws SpiException when the metric is not available
  MetricProposal evaluate(MetricSpec metric) throws SpiException {
    // Each source is read as the one that has the most fields among similar ones.
    String type = metric.type();
    return switch (type) {
      case "Resource" ->
          evaluateResource(type, ContainerResourceMetricSource.of(metric.resource().json()));
      case "ContainerResource" -> evaluateResource(type, metric.containerResource());
      case "Pods" -> evaluatePods(ObjectMetricSource.of(metric.pods().json()));
      case "Object" -> evaluateObject(metric.object());
      case "External" -> evaluateExternal(ObjectMetricSource.of(metric.external().json()));
      default -> throw MetricFailure.of("unknown metric source type \"%s\"".formatted(type));
    };
  }

  /// The status of each type of metric repeats its source, with the value in place of the target.
  private static MetricProposal proposal(
      int replicas, String description, String type, View<?> source, MetricValueStatus current) {
    String field = Character.toLowerCase(type.charAt(0)) + type.substring(1);
    ObjectValue status = source.json().without("target").with("current", current.json());
    return new MetricProposal(
        replicas, description, MetricStatus.of(ObjectValue.of(field, status)).withType(type));
  }

  private MetricProposal evaluateResource(String type, ContainerResourceMetricSource source)
      throws SpiException {
    String resource = source.name();
    Optional<Long> average = source.target().averageValue().map(PodMetric::milli);
    String what = "failed to get " + resource + (average.isPresent() ? " usage" : " utilization");
    try {
      Proposal proposal = proposeByResource(source, average);
      Quantity.Format format =
          resource.equals("memory") ? Quantity.Format.BINARY_SI : Quantity.Format.DECIMAL_SI;
      MetricValueStatus current =
          new MetricValueStatus()
              .withAverageUtilization(
                  proposal
                      .usage()
                      .percent()
                      .map(percent -> Math.clamp(percent, 0, Integer.MAX_VALUE)))
              .withAverageValue(PodMetric.quantity(proposal.usage().average(), format));
      String container = type.equals("ContainerResource") ? " container" : "";
      return proposal(
          proposal.replicas(),
          average.isPresent()
              ? resource + " resource"
              : resource + container + " resource utilization (percentage of request)",
          type,
          source,
          current);
    } catch (SpiException e) {
      throw MetricFailure.of(what, e);
    }
  }

  private Proposal proposeByResource(ContainerResourceMetricSource source, Optional<Long> average)
      throws SpiException {
    String resource = source.name();
    Map<String, PodMetric> metrics;
    try {
      metrics = apis.resourceUsage(resource, selector, source.container());
    } catch (SpiException e) {
      throw MetricFailure.of("unable to get metrics for resource " + resource, e);
    }
    Map<String, Sample> samples = samples(metrics, resource.equals("cpu"));
    UsageTarget target =
        average.isPresent()
            ? new UsageTarget.Average(average.get())
            : new UsageTarget.Utilization(
                source.target().averageUtilization().orElse(0),
                PodRequests.of(pods, resource, source.container(), version));
    return calculation.byPods(target, samples);
  }

  private Map<String, Sample> samples(Map<String, PodMetric> metrics, boolean isCpu)
      throws SpiException {
    if (pods.isEmpty()) {
      throw MetricFailure.of(NO_PODS);
    }
    Map<String, Sample> samples =
        Sample.of(
            pods, metrics, isCpu ? new CpuWarmUp(settings, now)::isOver : (_, _) -> true, version);
    if (samples.values().stream().noneMatch(Sample.Measured.class::isInstance)) {
      throw MetricFailure.of("did not receive metrics for targeted pods (pods might be unready)");
    }
    return samples;
  }

  private MetricProposal evaluatePods(ObjectMetricSource source) throws SpiException {
    String name = source.metric().name();
    String query = metricSelector(source);
    Map<String, PodMetric> metrics;
    try {
      metrics = apis.podMetrics(name, selector, query);
    } catch (SpiException e) {
      throw MetricFailure.of("unable to get metric " + name, e);
    }
    long target = source.target().averageValue().map(PodMetric::milli).orElse(0L);
    Proposal proposal =
        calculation.byPods(new UsageTarget.Average(target), samples(metrics, /* isCpu= */ false));
    return proposal(
        proposal.replicas(),
        "pods metric " + name,
        "Pods",
        source,
        new MetricValueStatus().withAverageValue(decimal(proposal.usage().average())));
  }

  /// The API server does not validate this selector. Without it, the query would match all series.
  private static String metricSelector(ObjectMetricSource source) throws SpiException {
    for (LabelSelectorRequirement expression : source.metric().selector().matchExpressions()) {
      String operator = expression.operator();
      if (!OPERATORS.contains(operator)) {
        throw MetricFailure.of("\"%s\" is not a valid label selector operator".formatted(operator));
      }
    }
    return source
        .metric()
        .selector()
        .toOptional()
        .map(found -> Selectors.of(found).toString())
        .orElse("");
  }

  private static Quantity decimal(long milli) {
    return PodMetric.quantity(milli, Quantity.Format.DECIMAL_SI);
  }

  private MetricProposal evaluateObject(ObjectMetricSource source) throws SpiException {
    String query = metricSelector(source);
    MetricTarget target = source.target();
    Optional<Long> total = target.value().map(PodMetric::milli);
    Optional<Long> share = target.averageValue().map(PodMetric::milli);
    if (target.type().equals("Value") && total.isPresent()) {
      return proposeByTotal(
          "Object", source, objectMetric(source, query), total.get(), describeObject(source));
    }
    if (target.type().equals("AverageValue") && share.isPresent()) {
      return proposeByShare("Object", source, objectMetric(source, query), share.get());
    }
    throw MetricFailure.noTarget("object");
  }

  private long objectMetric(ObjectMetricSource source, String query) throws SpiException {
    CrossVersionObjectReference described = source.describedObject();
    String name = described.name();
    try {
      GroupVersionResource resource = ScaleTarget.resourceOf(described, served, apis.client());
      return apis.objectMetric(source.metric().name(), resource, name, query);
    } catch (SpiException e) {
      if (VersionChange.HPA_OBJECT_METRIC_MESSAGE.isIn(version)) {
        throw MetricFailure.of(
            "unable to get metric %s on %s %s/%s"
                .formatted(source.metric().name(), described.kind(), apis.namespace(), name),
            e);
      }
      throw MetricFailure.of(
          "unable to get metric %s: %s on %s %s/%s"
              .formatted(
                  source.metric().name(),
                  described.kind(),
                  apis.namespace(),
                  name,
                  e.getMessage()));
    }
  }

  /// Unlike for an `Object` metric, the target's type does not matter.
  private MetricProposal evaluateExternal(ObjectMetricSource source) throws SpiException {
    Optional<Long> share = source.target().averageValue().map(PodMetric::milli);
    Optional<Long> total = source.target().value().map(PodMetric::milli);
    if (share.isPresent()) {
      // Kubernetes takes a negative subtotal for an overflow here, and scales to the maximum.
      long sum = sum(externalMetric(source), /* lowest= */ 0);
      return proposeByShare("External", source, sum, share.get());
    }
    if (total.isPresent()) {
      long sum = sum(externalMetric(source), Long.MIN_VALUE);
      return proposeByTotal("External", source, sum, total.get(), describeExternal(source));
    }
    throw MetricFailure.noTarget("external");
  }

  /// Returns the highest number instead of the sum if a subtotal overflows or is below `lowest`.
  private static long sum(List<Long> values, long lowest) {
    long sum = 0;
    for (long value : values) {
      if (value > Long.MAX_VALUE - Math.max(sum, 0) || sum + value < lowest) {
        return Long.MAX_VALUE;
      }
      sum += value;
    }
    return sum;
  }

  private List<Long> externalMetric(ObjectMetricSource source) throws SpiException {
    String query = metricSelector(source);
    try {
      return apis.externalMetric(source.metric().name(), query);
    } catch (SpiException e) {
      throw MetricFailure.of(
          "unable to get external metric %s/%s/%s"
              .formatted(apis.namespace(), source.metric().name(), goSelector(source)),
          e);
    }
  }

  private static String describeObject(ObjectMetricSource source) {
    return source.describedObject().kind() + " metric " + source.metric().name();
  }

  private static String describeExternal(ObjectMetricSource source) {
    return "external metric %s(%s)".formatted(source.metric().name(), goSelector(source));
  }

  private static String goSelector(ObjectMetricSource source) {
    return GoLabelSelector.format(source.metric().selector().toOptional().map(View::json));
  }

  /// Returns the proposal for a target per replica. Kubernetes calls every such metric external.
  private MetricProposal proposeByShare(
      String type, ObjectMetricSource source, long value, long share) {
    long average = value == Long.MAX_VALUE ? value : Math.ceilDiv(value, Math.max(1, existing));
    return proposal(
        calculation.byShare(value, share, existing),
        type.equals("Object") && VersionChange.HPA_OBJECT_AVERAGE_NAMED.isIn(version)
            ? describeObject(source)
            : describeExternal(source),
        type,
        source,
        new MetricValueStatus().withAverageValue(decimal(average)));
  }

  /// Returns the proposal for a target of the whole workload.
  private MetricProposal proposeByTotal(
      String type, ObjectMetricSource source, long value, long total, String description)
      throws SpiException {
    if (calculation.current() > 0
        && pods.isEmpty()
        && !calculation.isTolerated((double) value / total)) {
      throw MetricFailure.of("unable to calculate ready pods: " + NO_PODS);
    }
    int ready =
        (int)
            pods.stream()
                .filter(pod -> pod.status().phase().equals("Running") && Pods.isReady(pod))
                .count();
    return proposal(
        calculation.byValue(value, total, ready),
        description,
        type,
        source,
        new MetricValueStatus().withValue(decimal(value)));
  }
}
