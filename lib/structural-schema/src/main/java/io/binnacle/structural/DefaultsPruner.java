package io.binnacle.structural;

import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.structural.ObjectCoercer.Step;
import io.binnacle.structural.SchemaCompiler.Purpose;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Prunes the defaults that a schema specifies, as upstream's `PruneDefaults`: removes the fields
/// of a default that the schema does not have. Pure.
public final class DefaultsPruner {
  private static final Set<Step> STEPS = Set.of(Step.PRUNE, Step.DROP_MALFORMED_METADATA);

  /// Stands for the names of the members that `additionalProperties` describes.
  private static final String ANY_NAME = "*";

  private final SchemaNode root;

  private DefaultsPruner(SchemaNode root) {
    this.root = root;
  }

  /// Returns whether a schema specifies a default with fields that the schema does not have.
  public static boolean hasUnprunedDefaults(ObjectValue schema) {
    SchemaNode root = new SchemaCompiler(Purpose.RESOURCES).compile(schema);
    return !prune(schema, root).equals(schema);
  }

  /// Returns the schema with pruned defaults.
  ///
  /// @param root the same schema, compiled
  static ObjectValue prune(ObjectValue schema, SchemaNode root) {
    return root.has(SchemaNode.HAS_DEFAULTS)
        ? new DefaultsPruner(root).pruneSchema(schema, null)
        : schema;
  }

  private ObjectValue pruneSchema(ObjectValue schema, @Nullable PositionInObject position) {
    ObjectValue pruned = schema;
    Value given = schema.get("default").orElse(NullValue.NULL);
    if (given != NullValue.NULL) {
      Optional<Value> kept = pruneDefault(given, position);
      if (kept.isEmpty()) {
        pruned = pruned.without("default");
      } else if (!kept.get().equals(given)) {
        pruned = pruned.with("default", kept.get());
      }
    }
    pruned =
        pruneMember(pruned, "additionalProperties", PositionInObject.ofMember(position, ANY_NAME));
    pruned = pruneMember(pruned, "items", PositionInObject.ofItem(position));
    ObjectValue properties = pruned.object("properties").orElse(ObjectValue.empty());
    ObjectValue prunedProperties = properties;
    for (String name : properties.names()) {
      prunedProperties =
          pruneMember(prunedProperties, name, PositionInObject.ofMember(position, name));
    }
    return same(prunedProperties, properties)
        ? pruned
        : pruned.with("properties", prunedProperties);
  }

  private ObjectValue pruneMember(ObjectValue schema, String member, PositionInObject position) {
    Optional<ObjectValue> inner = schema.object(member);
    if (inner.isEmpty()) {
      return schema;
    }
    ObjectValue pruned = pruneSchema(inner.get(), position);
    return same(pruned, inner.get()) ? schema : schema.with(member, pruned);
  }

  /// Prunes a default within the object that it would be part of, since the fields of metadata do
  /// not come from the schema.
  private Optional<Value> pruneDefault(Value given, @Nullable PositionInObject position) {
    if (!(PositionInObject.wrap(given, position) instanceof ObjectValue object)) {
      return Optional.of(given);
    }
    try {
      return PositionInObject.unwrap(
          new ObjectCoercer(STEPS).decode(object, root).object(), position);
    } catch (IllTypedException | MalformedMetadataException malformed) {
      throw new IllegalStateException("malformed metadata was not dropped", malformed);
    }
  }

  /// Compares by identity, which suffices: schemas that did not change are the same instances.
  @SuppressWarnings("ReferenceEquality")
  private static boolean same(ObjectValue one, ObjectValue other) {
    return one == other;
  }
}
