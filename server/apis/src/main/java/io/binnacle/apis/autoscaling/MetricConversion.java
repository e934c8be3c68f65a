package io.binnacle.apis.autoscaling;

import io.binnacle.apis.conversion.FieldPathMapping;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Converts metrics of an autoscaler between the JSON in annotations of `autoscaling/v1`, here the
/// older version, and the fields of `autoscaling/v2`, the newer one. Pure.
final class MetricConversion {
  private static final Value ZERO = Value.of("0");

  /// Converts the metrics of the specification.
  static final MetricConversion TARGETS =
      new MetricConversion(targets(MetricConversion::withObjectTargetType));

  /// Like [#TARGETS], but an object metric always keeps its value.
  static final MetricConversion TARGETS_WITH_ZERO_VALUES =
      new MetricConversion(targets(MetricConversion::withTypeByAverage));

  /// Converts the current metrics of the status.
  static final MetricConversion CURRENT = new MetricConversion(current());

  /// A type of metric source, such as `pods` or `external`.
  ///
  /// @param fields its fields, in the order of the older version
  /// @param requiredQuantity the path in version 2 of the quantity that the older version requires;
  ///   empty if it requires none
  /// @param addNewerFields adds the fields that only version 2 has
  private record Source(
      FieldPathMapping fields,
      Optional<String[]> requiredQuantity,
      UnaryOperator<ObjectValue> addNewerFields) {

    /// Converts to the older version. A quantity that the older version requires becomes zero if
    /// version 2 lacks it.
    ObjectValue toOlder(ObjectValue newer) {
      boolean lacksQuantity =
          requiredQuantity.isPresent() && newer.at(requiredQuantity.get()).isEmpty();
      return fields.backward(lacksQuantity ? newer.withAt(ZERO, requiredQuantity.get()) : newer);
    }

    ObjectValue toNewer(ObjectValue older) {
      ObjectValue moved = fields.forward(older);
      boolean lacksQuantity =
          requiredQuantity.isPresent() && moved.at(requiredQuantity.get()).isEmpty();
      return addNewerFields.apply(
          lacksQuantity ? moved.withAt(ZERO, requiredQuantity.get()) : moved);
    }
  }

  private final Map<String, Source> sources;

  private MetricConversion(Map<String, Source> sources) {
    this.sources = sources;
  }

  private static Map<String, Source> targets(UnaryOperator<ObjectValue> completeObjectMetric) {
    Map<String, Source> targets = new LinkedHashMap<>();
    targets.put(
        "object",
        new Source(
            FieldPathMapping.of(
                "target describedObject",
                "metricName metric.name",
                "targetValue target.value",
                "selector metric.selector",
                "averageValue target.averageValue"),
            Optional.of(new String[] {"target", "value"}),
            completeObjectMetric));
    targets.put(
        "pods",
        new Source(
            FieldPathMapping.of(
                "metricName metric.name",
                "targetAverageValue target.averageValue",
                "selector metric.selector"),
            Optional.of(new String[] {"target", "averageValue"}),
            source -> withTargetType(source, "AverageValue")));
    targets.put(
        "resource",
        new Source(
            FieldPathMapping.of(
                "name",
                "targetAverageUtilization target.averageUtilization",
                "targetAverageValue target.averageValue"),
            Optional.empty(),
            source -> withTargetTypeBy(source, "averageUtilization", "Utilization")));
    targets.put(
        "containerResource",
        new Source(
            FieldPathMapping.of(
                "name",
                "targetAverageUtilization target.averageUtilization",
                "targetAverageValue target.averageValue",
                "container"),
            Optional.empty(),
            source -> withTargetTypeBy(source, "averageUtilization", "Utilization")));
    targets.put(
        "external",
        new Source(
            FieldPathMapping.of(
                "metricName metric.name",
                "metricSelector metric.selector",
                "targetValue target.value",
                "targetAverageValue target.averageValue"),
            Optional.empty(),
            source -> withTargetTypeBy(source, "value", "Value")));
    return targets;
  }

  private static Map<String, Source> current() {
    Map<String, Source> current = new LinkedHashMap<>();
    Optional<String[]> value = Optional.of(new String[] {"current", "value"});
    Optional<String[]> average = Optional.of(new String[] {"current", "averageValue"});
    current.put(
        "object",
        new Source(
            FieldPathMapping.of(
                "target describedObject",
                "metricName metric.name",
                "currentValue current.value",
                "selector metric.selector",
                "averageValue current.averageValue"),
            value,
            UnaryOperator.identity()));
    current.put(
        "pods",
        new Source(
            FieldPathMapping.of(
                "metricName metric.name",
                "currentAverageValue current.averageValue",
                "selector metric.selector"),
            average,
            UnaryOperator.identity()));
    current.put(
        "resource",
        new Source(
            FieldPathMapping.of(
                "name",
                "currentAverageUtilization current.averageUtilization",
                "currentAverageValue current.averageValue"),
            average,
            UnaryOperator.identity()));
    current.put(
        "containerResource",
        new Source(
            FieldPathMapping.of(
                "name",
                "currentAverageUtilization current.averageUtilization",
                "currentAverageValue current.averageValue",
                "container"),
            average,
            UnaryOperator.identity()));
    current.put(
        "external",
        new Source(
            FieldPathMapping.of(
                "metricName metric.name",
                "metricSelector metric.selector",
                "currentValue current.value",
                "currentAverageValue current.averageValue"),
            value,
            UnaryOperator.identity()));
    return current;
  }

  /// Converts a metric of an annotation to version 2.
  ObjectValue toNewer(ObjectValue metric) {
    return convert(metric, Source::toNewer);
  }

  /// Converts a metric of version 2 for an annotation.
  ObjectValue toOlder(ObjectValue metric) {
    return convert(metric, Source::toOlder);
  }

  private interface Direction {
    ObjectValue convert(Source source, ObjectValue metricFields);
  }

  private ObjectValue convert(ObjectValue metric, Direction direction) {
    ObjectValue result = ObjectValue.of("type", Value.of(metric.text("type").orElse("")));
    for (Map.Entry<String, Source> source : sources.entrySet()) {
      ObjectValue sourceFields = metric.object(source.getKey()).orElse(ObjectValue.empty());
      if (!sourceFields.isEmpty()) {
        result = result.with(source.getKey(), direction.convert(source.getValue(), sourceFields));
      }
    }
    return result;
  }

  /// Sets the type of an object metric's target: AverageValue if it has an average, else Value.
  private static ObjectValue withTypeByAverage(ObjectValue source) {
    return withTargetType(
        source, source.at("target", "averageValue").isEmpty() ? "Value" : "AverageValue");
  }

  /// Sets the type too. If there is an average, a value of 0 stands for a missing value and is
  /// removed.
  private static ObjectValue withObjectTargetType(ObjectValue source) {
    ObjectValue typed = withTypeByAverage(source);
    return source.at("target", "averageValue").isPresent()
            && source.hasTextAt("0", "target", "value")
        ? typed.withoutAt("target", "value")
        : typed;
  }

  /// Sets the type of a target, which version 2 requires: `type` if the target has `member`, else
  /// AverageValue.
  private static ObjectValue withTargetTypeBy(ObjectValue source, String member, String type) {
    return withTargetType(source, source.at("target", member).isPresent() ? type : "AverageValue");
  }

  private static ObjectValue withTargetType(ObjectValue source, String type) {
    return source.withAt(Value.of(type), "target", "type");
  }
}
