package io.binnacle.apis.autoscaling;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.ResourceRules;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Validates the metrics of HorizontalPodAutoscalers, as `validateMetricSpec` of Kubernetes does.
final class MetricRules {
  private static final List<String> TYPES =
      List.of("ContainerResource", "External", "Object", "Pods", "Resource");
  private static final List<String> SOURCES =
      List.of("object", "external", "pods", "resource", "containerResource");
  private static final Map<String, String> FIELDS_BY_TYPE =
      Map.of(
          "ContainerResource",
          "containerResource",
          "External",
          "external",
          "Object",
          "object",
          "Pods",
          "pods",
          "Resource",
          "resource");

  private MetricRules() {}

  /// @param checkDescribedObject validates the reference to the object that a metric describes
  static void check(ValidatedField metric, Consumer<ValidatedField> checkDescribedObject) {
    ValidatedField type = metric.field("type");
    type.requireNonEmpty("must specify a metric source type");
    type.requireOneOf(TYPES);
    List<String> present = SOURCES.stream().filter(name -> metric.field(name).isPresent()).toList();
    if (!present.isEmpty()) {
      checkSource(present.getFirst(), metric.field(present.getFirst()), checkDescribedObject);
    }
    String expected = FIELDS_BY_TYPE.get(type.text());
    if (expected == null) {
      // Upstream reports an unknown type twice.
      type.requireOneOf(TYPES);
    } else if (!metric.field(expected).isPresent()) {
      metric
          .field(expected)
          .reportRequired("must populate information for the given metric source");
    }
    for (String member : present) {
      if (present.size() > 1 && !member.equals(expected)) {
        metric.field(member).reportForbidden("must populate the given metric source only");
      }
    }
  }

  private static void checkSource(
      String member, ValidatedField source, Consumer<ValidatedField> checkDescribedObject) {
    switch (member) {
      case "object" -> {
        checkDescribedObject.accept(source.field("describedObject"));
        checkNameAndTarget(source);
        if (!targetValue(source).isPresent() && !targetAverage(source).isPresent()) {
          targetAverage(source).reportRequired("must set either a target value or averageValue");
        }
      }
      case "external" -> {
        checkNameAndTarget(source);
        if (!targetValue(source).isPresent() && !targetAverage(source).isPresent()) {
          targetAverage(source)
              .reportRequired("must set either a target value for metric or a per-pod target");
        }
        if (targetValue(source).isPresent() && targetAverage(source).isPresent()) {
          targetValue(source)
              .reportForbidden("may not set both a target value for metric and a per-pod target");
        }
      }
      case "pods" -> {
        checkNameAndTarget(source);
        if (!targetAverage(source).isPresent()) {
          targetAverage(source).reportRequired("must specify a positive target averageValue");
        }
      }
      default -> checkResourceMetric(source, member.equals("containerResource"));
    }
  }

  private static ValidatedField targetValue(ValidatedField source) {
    return source.field("target", "value");
  }

  private static ValidatedField targetAverage(ValidatedField source) {
    return source.field("target", "averageValue");
  }

  private static void checkNameAndTarget(ValidatedField source) {
    ValidatedField name = source.field("metric", "name");
    if (name.requireNonEmpty("must specify a metric name")) {
      name.check(NameRules::pathSegment);
    }
    checkTarget(source.field("target"));
  }

  private static void checkResourceMetric(ValidatedField source, boolean container) {
    ValidatedField name = source.field("name");
    if (name.requireNonEmpty("must specify a resource name") && container) {
      ResourceRules.checkContainerResourceName(
          name,
          name.text(),
          name.has(VersionChange.HPA_RESOURCE_NAME_AS_JSON)
              ? ValidatedField::jsonText
              : FieldError::quote);
    }
    if (container && source.field("container").requireNonEmpty("must specify a container")) {
      source.field("container").check(NameRules::dnsLabel);
    }
    checkTarget(source.field("target"));
    ValidatedField utilization = source.field("target", "averageUtilization");
    if (!utilization.isPresent() && !targetAverage(source).isPresent()) {
      utilization.reportRequired("must set either a target raw value or a target utilization");
    }
    if (utilization.isPresent() && targetAverage(source).isPresent()) {
      targetAverage(source)
          .reportForbidden("may not set both a target raw value and a target utilization");
    }
  }

  private static void checkTarget(ValidatedField target) {
    ValidatedField type = target.field("type");
    type.requireNonEmpty("must specify a metric target type");
    if (!type.isOneOf("Utilization", "Value", "AverageValue")) {
      type.reportInvalid("must be either Utilization, Value, or AverageValue", type.jsonText());
    }
    for (String member : List.of("value", "averageValue")) {
      ValidatedField amount = target.field(member);
      if (amount.isPresent() && ResourceRules.valueOf(amount).signum() <= 0) {
        amount.reportInvalid(
            "must be positive", FieldError.quote(ResourceRules.quantityText(amount)));
      }
    }
    target.field("averageUtilization").requirePositive();
  }
}
