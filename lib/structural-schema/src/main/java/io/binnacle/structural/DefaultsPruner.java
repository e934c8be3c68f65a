package io.binnacle.structural;

import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.structural.ObjectCoercer.Step;
import io.binnacle.structural.SchemaCompiler.Purpose;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Removes from the defaults in a schema what would be removed from the same values in an object.
/// Pure.
public final class DefaultsPruner {
  private static final Set<Step> STEPS = Set.of(Step.PRUNE, Step.DROP_MALFORMED_METADATA);

  /// A place in an object, with what decides which fields its values may have.
  private sealed interface Place {}

  /// The objects of the kind themselves.
  private record Kind(SchemaNode schema) implements Place {}

  /// A place where the schema of the values decides.
  ///
  /// @param isPreserved whether the values are items of a list that preserves unknown fields
  private record Schema(SchemaNode schema, boolean isPreserved) implements Place {}

  /// A place where the object around it decides, as it does for its metadata.
  ///
  /// @param steps lead from the object to the place
  private record Metadata(Place resource, List<SchemaStep> steps) implements Place {}

  private DefaultsPruner() {}

  /// Returns whether a schema specifies a default with fields that the schema does not have.
  public static boolean hasUnprunedDefaults(KubernetesVersion version, ObjectValue schema) {
    SchemaNode root = new SchemaCompiler(version, Purpose.RESOURCES).compile(schema);
    return !prune(schema, root).equals(schema);
  }

  /// Returns the schema with pruned defaults.
  ///
  /// @param root the same schema, compiled
  static ObjectValue prune(ObjectValue schema, SchemaNode root) {
    return pruned(schema, root, new Kind(root)).orElse(schema);
  }

  /// Returns the schema with pruned defaults; empty if that changes nothing.
  private static Optional<ObjectValue> pruned(ObjectValue schema, SchemaNode node, Place place) {
    if (!node.has(SchemaNode.HAS_DEFAULTS)) {
      return Optional.empty();
    }
    Optional<Value> given = schema.get("default").filter(value -> value != NullValue.NULL);
    Optional<Value> kept = given.flatMap(value -> remainder(value, place));
    Optional<ObjectValue> result =
        kept.equals(given)
            ? Optional.empty()
            : Optional.of(
                kept.map(value -> schema.with("default", value))
                    .orElseGet(() -> schema.without("default")));
    ObjectValue.Builder properties = ObjectValue.builder();
    for (SchemaStep step : SchemaStep.from(schema)) {
      SchemaNode part = step.in(node).orElseThrow();
      Optional<ObjectValue> inner =
          pruned(schema.object(step.path()).orElseThrow(), part, within(place, step, part));
      if (inner.isPresent() && step.keyword() == SchemaStep.Keyword.PROPERTIES) {
        properties.append(step.name(), inner.get());
      } else if (inner.isPresent()) {
        result = Optional.of(result.orElse(schema).withAt(inner.get(), step.path()));
      }
    }
    if (properties.size() > 0) {
      ObjectValue.Builder all =
          ObjectValue.builder().putAll(schema.object("properties").orElseThrow());
      result =
          Optional.of(
              result.orElse(schema).with("properties", all.putAll(properties.build()).build()));
    }
    return result;
  }

  private static Place within(Place outer, SchemaStep step, SchemaNode part) {
    boolean isMeta = ObjectCoercer.isMeta(step.name());
    return switch (outer) {
      case Metadata(Place resource, List<SchemaStep> steps) ->
          new Metadata(resource, Stream.concat(steps.stream(), Stream.of(step)).toList());
      case Kind _ when isMeta || step.equals(SchemaStep.ITEMS) ->
          new Metadata(outer, List.of(step));
      case Schema(SchemaNode object, _) when isMeta && object.has(SchemaNode.EMBEDDED_RESOURCE) ->
          new Metadata(outer, List.of(step));
      case Schema(SchemaNode list, boolean isPreserved) when step.equals(SchemaStep.ITEMS) ->
          new Schema(part, isPreserved || list.has(SchemaNode.PRESERVES_UNKNOWN_FIELDS));
      case Kind _, Schema _ -> new Schema(part, /* isPreserved= */ false);
    };
  }

  /// Returns what is left of a value; empty if all of it is dropped.
  private static Optional<Value> remainder(Value value, Place place) {
    ObjectCoercer coercer = new ObjectCoercer(STEPS);
    try {
      return switch (place) {
        case Kind(SchemaNode schema) ->
            Optional.of(
                value instanceof ObjectValue object
                    ? coercer.decode(object, schema, ObjectValue.empty()).object()
                    : value);
        case Schema(SchemaNode schema, boolean isPreserved) ->
            Optional.of(
                isPreserved
                    ? coercer.decodePreservedItem(value, schema)
                    : coercer.decodePart(value, schema));
        case Metadata(Place resource, List<SchemaStep> steps) -> {
          Optional<Value> part = remainder(SchemaStep.nest(value, steps), resource);
          for (SchemaStep step : steps) {
            part = part.flatMap(step::in);
          }
          yield part;
        }
      };
    } catch (IllTypedException | MalformedMetadataException malformed) {
      throw new IllegalStateException("malformed metadata was not dropped", malformed);
    }
  }
}
