package io.binnacle.apis.kind;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.schema.ListSchema;
import io.binnacle.apimachinery.schema.MapSchema;
import io.binnacle.apimachinery.schema.Schema;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.apimachinery.value.Subtrees;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The fields of a feature. While its gate is disabled, writes drop them, as upstream's
/// `dropDisabledFields` does. A gate that the version does not have counts as disabled. Pure.
///
/// @param gate the name of the feature gate
/// @param paths the steps to each of its fields
public record GatedFields(String gate, List<List<String>> paths) implements GatedFeature {
  /// @param paths steps joined by dots. The step `*` is every item or member. A field whose step
  ///   ends in `?` is dropped too if nothing is left in it.
  public static GatedFields of(String gate, String... paths) {
    return new GatedFields(gate, Arrays.stream(paths).map(GatedFields::steps).toList());
  }

  public static GatedFields of(FeatureGate gate, String... paths) {
    return of(gate.gateName(), paths);
  }

  /// Returns the same feature for an object that has its fields below a path.
  public GatedFields below(String root) {
    return new GatedFields(
        gate,
        paths.stream()
            .map(path -> Stream.concat(steps(root).stream(), path.stream()).toList())
            .toList());
  }

  @Override
  public GatedFields within(StructSchema kind) {
    return new GatedFields(gate, paths.stream().filter(path -> defines(kind, path)).toList());
  }

  private static boolean defines(Schema schema, List<String> path) {
    if (path.isEmpty()) {
      return true;
    }
    List<String> rest = path.subList(1, path.size());
    return switch (schema) {
      case StructSchema struct ->
          struct.fields().stream()
              .filter(field -> List.of("*", field.name()).contains(name(path.getFirst())))
              .anyMatch(field -> defines(field.schema(), rest));
      case ListSchema list -> defines(list.element(), rest);
      case MapSchema map -> defines(map.value(), rest);
      default -> false;
    };
  }

  @Override
  public ObjectValue drop(ObjectValue object, Optional<ObjectValue> old) {
    if (old.filter(stored -> isUnchanged(object, stored)).isPresent()
        || !isUsedBy(object)
        || old.filter(this::isUsedBy).isPresent()) {
      return object;
    }
    Value result = object;
    for (List<String> path : paths) {
      result = without(result, path);
    }
    return (ObjectValue) result;
  }

  /// Whether the top-level fields that contain those of the feature are shared with the stored
  /// object.
  private boolean isUnchanged(ObjectValue object, ObjectValue stored) {
    for (List<String> path : paths) {
      String name = name(path.getFirst());
      if (name.equals("*")
          || !Subtrees.isSame(
              object.get(name).orElse(NullValue.NULL), stored.get(name).orElse(NullValue.NULL))) {
        return false;
      }
    }
    return true;
  }

  private boolean isUsedBy(ObjectValue object) {
    for (List<String> path : paths) {
      if (has(object, path)) {
        return true;
      }
    }
    return false;
  }

  private static List<String> steps(String path) {
    return List.of(path.split("\\.", -1));
  }

  private static boolean has(Value value, List<String> path) {
    if (path.isEmpty()) {
      // Go writes null for a pointer that is not set and has no `omitempty`.
      return !(value instanceof NullValue);
    }
    List<String> rest = path.subList(1, path.size());
    if (path.getFirst().equals("*")) {
      for (Value part : children(value)) {
        if (has(part, rest)) {
          return true;
        }
      }
      return false;
    }
    String name = name(path.getFirst());
    return value instanceof ObjectValue object
        && object.has(name)
        && has(object.get(name).orElse(NullValue.NULL), rest);
  }

  private static List<Value> children(Value value) {
    return switch (value) {
      case ListValue list -> list.items();
      case ObjectValue object -> {
        List<Value> members = new ArrayList<>(object.size());
        for (int i = 0; i < object.size(); i++) {
          members.add(object.valueAt(i));
        }
        yield members;
      }
      default -> List.of();
    };
  }

  private static Value without(Value value, List<String> path) {
    if (!has(value, path)) {
      return value;
    }
    List<String> rest = path.subList(1, path.size());
    if (path.getFirst().equals("*")) {
      return value instanceof ListValue list
          ? new ListValue(list.stream().map(item -> without(item, rest)).toList())
          : withoutInMembers((ObjectValue) value, rest);
    }
    ObjectValue object = (ObjectValue) value;
    String name = name(path.getFirst());
    if (rest.isEmpty()) {
      return object.without(name);
    }
    Value inner = without(object.get(name).orElse(NullValue.NULL), rest);
    boolean becomesEmpty = path.getFirst().endsWith("?") && inner.equals(ObjectValue.empty());
    return becomesEmpty ? object.without(name) : object.with(name, inner);
  }

  private static ObjectValue withoutInMembers(ObjectValue object, List<String> rest) {
    ObjectValue.Builder members = ObjectValue.builder(object.size());
    for (int i = 0; i < object.size(); i++) {
      members.append(object.nameAt(i), without(object.valueAt(i), rest));
    }
    return members.build();
  }

  private static String name(String step) {
    return step.endsWith("?") ? step.substring(0, step.length() - 1) : step;
  }
}
