package io.binnacle.apis.autoscaling;

import io.binnacle.apis.conversion.FieldPathMapping;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.LinkedHashMap;
import java.util.Map;

/// Converts metrics of an autoscaler between the JSON in annotations of `autoscaling/v1`, here the
/// older version, and the fields of `autoscaling/v2`, the newer one. Pure.
final class MetricConversion {
  private static final Value ZERO = Value.of("0");

  /// Converts the metrics of the specification.
  static final MetricConversion TARGETS = new MetricConversion("target");

  /// Converts the current metrics of the status.
  static final MetricConversion CURRENT = new MetricConversion("current");

  /// The member of a source that has its quantities in version 2: `target` or `current`.
  private final String side;

  /// The fields of each type of source, in the order of the older version.
  private final Map<String, FieldPathMapping> sources = new LinkedHashMap<>();

  private MetricConversion(String side) {
    this.side = side;
    String name = "metricName metric.name";
    String selector = "selector metric.selector";
    String value = side + "Value " + side + ".value";
    String average = side + "AverageValue " + side + ".averageValue";
    String utilization = side + "AverageUtilization " + side + ".averageUtilization";
    String objectAverage = "averageValue " + side + ".averageValue";
    sources.put(
        "object",
        FieldPathMapping.of("target describedObject", name, value, selector, objectAverage));
    sources.put("pods", FieldPathMapping.of(name, average, selector));
    sources.put("resource", FieldPathMapping.of("name", utilization, average));
    sources.put(
        "containerResource", FieldPathMapping.of("name", utilization, average, "container"));
    sources.put(
        "external", FieldPathMapping.of(name, "metricSelector metric.selector", value, average));
  }

  /// Converts a metric of an annotation to version 2.
  ObjectValue toNewer(ObjectValue metric) {
    return convert(
        metric,
        (type, fields, source) ->
            withNewerFields(type, withRequiredQuantity(type, fields.forward(source))));
  }

  /// Converts a metric of version 2 for an annotation.
  ObjectValue toOlder(ObjectValue metric) {
    return convert(
        metric, (type, fields, source) -> fields.backward(withRequiredQuantity(type, source)));
  }

  private interface Direction {
    ObjectValue convert(String type, FieldPathMapping fields, ObjectValue source);
  }

  private ObjectValue convert(ObjectValue metric, Direction direction) {
    ObjectValue result = ObjectValue.of("type", Value.of(metric.text("type").orElse("")));
    for (Map.Entry<String, FieldPathMapping> source : sources.entrySet()) {
      ObjectValue sourceFields = metric.object(source.getKey()).orElse(ObjectValue.empty());
      if (!sourceFields.isEmpty()) {
        result =
            result.with(
                source.getKey(),
                direction.convert(source.getKey(), source.getValue(), sourceFields));
      }
    }
    return result;
  }

  /// Sets the quantity that the older version requires to zero if a source of version 2 lacks it.
  private ObjectValue withRequiredQuantity(String type, ObjectValue source) {
    boolean isRequired = side.equals("current") || type.equals("object") || type.equals("pods");
    String quantity = type.equals("object") || type.equals("external") ? "value" : "averageValue";
    return isRequired && source.at(side, quantity).isEmpty()
        ? source.withAt(ZERO, side, quantity)
        : source;
  }

  /// Adds the fields that only version 2 has.
  private ObjectValue withNewerFields(String type, ObjectValue source) {
    if (side.equals("current")) {
      return source;
    }
    return switch (type) {
      case "object" -> withObjectTargetType(source);
      case "pods" -> withTargetType(source, "AverageValue");
      case "external" -> withTargetTypeBy(source, "value", "Value");
      default -> withTargetTypeBy(source, "averageUtilization", "Utilization");
    };
  }

  /// Sets the type of an object metric's target: AverageValue if it has an average, else Value. If
  /// there is an average, a value of 0 stands for a missing value and is removed.
  private static ObjectValue withObjectTargetType(ObjectValue source) {
    if (source.at("target", "averageValue").isEmpty()) {
      return withTargetType(source, "Value");
    }
    ObjectValue average = withTargetType(source, "AverageValue");
    return source.text("target", "value").orElse("").equals("0")
        ? average.withoutAt("target", "value")
        : average;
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
