package io.binnacle.controllers.common.pod;

import io.binnacle.apimachinery.builtin.BuiltInSchemas;
import io.binnacle.apimachinery.schema.ListSchema;
import io.binnacle.apimachinery.schema.Schema;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Compares pod templates. An upgrade or rollback that removes a field replaces no pods: the
/// workload loses such a field with its next write, while its ReplicaSets or revisions can keep it.
public enum TemplateComparison {
  /// For ReplicaSets: `1Gi` and `1073741824` are the same, as for `Semantic.DeepEqual`.
  SEMANTIC,

  /// For ControllerRevisions, which Kubernetes compares as JSON: the notation of quantities counts.
  SERIALIZED;

  private static final GroupVersionKind POD_TEMPLATE = GroupVersionKind.of("v1", "PodTemplate");

  /// The maps whose values are quantities.
  private static final Set<String> RESOURCE_LISTS = Set.of("limits", "requests", "overhead");

  /// The other quantities, by the field that contains them.
  private static final Map<String, String> QUANTITIES =
      Map.of("emptyDir", "sizeLimit", "resourceFieldRef", "divisor");

  /// The objects that mean nothing when they are empty, unlike `emptyDir: {}`.
  private static final Set<String> METADATA = Set.of("metadata", "labels", "annotations");

  /// Whether two `PodTemplateSpec`s describe the same pods in a Kubernetes version.
  public boolean isSame(KubernetesVersion version, ObjectValue template, ObjectValue other) {
    if (template.equals(other)) {
      return true;
    }
    Schema schema =
        BuiltInSchemas.of(version, POD_TEMPLATE).field("template").orElseThrow().schema();
    return isSame("", "", knownPart(template, schema), knownPart(other, schema));
  }

  /// Returns a value without the fields that its schema does not have.
  private static Value knownPart(Value value, Schema schema) {
    return switch (value) {
      case ObjectValue object when schema instanceof StructSchema struct -> {
        ObjectValue.Builder known = ObjectValue.builder(object.size());
        for (String name : object.names()) {
          struct
              .field(name)
              .ifPresent(
                  field -> known.append(name, knownPart(memberOf(object, name), field.schema())));
        }
        yield known.build();
      }
      case ListValue list when schema instanceof ListSchema items ->
          new ListValue(list.stream().map(item -> knownPart(item, items.element())).toList());
      default -> value;
    };
  }

  private boolean isSame(String parent, String name, Value one, Value other) {
    if (one.equals(other)) {
      return true;
    }
    return switch (one) {
      case ObjectValue first when other instanceof ObjectValue second ->
          Stream.concat(first.names().stream(), second.names().stream().filter(n -> !first.has(n)))
              .allMatch(n -> isSame(name, n, memberOf(first, n), memberOf(second, n)));
      case ListValue first when other instanceof ListValue second ->
          first.items().size() == second.items().size()
              && IntStream.range(0, first.items().size())
                  .allMatch(i -> isSame(parent, name, first.items().get(i), second.items().get(i)));
      case TextValue first when other instanceof TextValue second ->
          (RESOURCE_LISTS.contains(parent) || name.equals(QUANTITIES.get(parent)))
              && isSameQuantity(first.text(), second.text());
      default -> isUnset(name, one) && isUnset(name, other);
    };
  }

  private static Value memberOf(ObjectValue object, String name) {
    return object.get(name).orElse(NullValue.NULL);
  }

  private boolean isSameQuantity(String one, String other) {
    return Quantity.parse(one)
        .flatMap(first -> Quantity.parse(other).map(second -> isSameQuantity(first, second)))
        .orElse(false);
  }

  private boolean isSameQuantity(Quantity one, Quantity other) {
    return switch (this) {
      case SEMANTIC -> one.compareTo(other) == 0;
      case SERIALIZED -> one.toString().equals(other.toString());
    };
  }

  /// Null counts as unset: Kubernetes before 1.34 wrote `creationTimestamp: null` into revisions.
  private static boolean isUnset(String name, Value value) {
    return switch (value) {
      case NullValue _ -> true;
      case ListValue list -> list.items().isEmpty();
      case ObjectValue object ->
          METADATA.contains(name)
              && object.names().stream().allMatch(n -> isUnset(n, memberOf(object, n)));
      default -> false;
    };
  }
}
