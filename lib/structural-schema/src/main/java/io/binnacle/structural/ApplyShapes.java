package io.binnacle.structural;

import io.binnacle.apimachinery.apply.BuiltInShapes;
import io.binnacle.apimachinery.apply.Shape;
import io.binnacle.apimachinery.apply.Shape.Dynamic;
import io.binnacle.apimachinery.apply.Shape.Leaf;
import io.binnacle.apimachinery.apply.Shape.ListShape;
import io.binnacle.apimachinery.apply.Shape.ObjectShape;
import io.binnacle.apimachinery.apply.Shape.Property;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Derives the shapes for server-side apply from a structural schema. Creates the shapes of inner
/// objects on first use. Thread-safe.
final class ApplyShapes {
  private final BuiltInShapes builtIn;
  private final Map<Key, Shape> shapes = new ConcurrentHashMap<>();

  /// @param preservesUnknown whether an outer schema preserves unknown fields; if so, this one does
  ///   too
  private record Key(SchemaNode schema, boolean preservesUnknown) {}

  ApplyShapes(BuiltInShapes builtIn) {
    this.builtIn = builtIn;
  }

  /// Returns the shape of the objects of a kind.
  ///
  /// @param preservesUnknown whether the whole CRD preserves unknown fields
  ObjectShape ofObject(SchemaNode schema, boolean preservesUnknown) {
    return schema.type().isEmpty() && schema.propertyCount() == 0
        ? Dynamic.ANY.asObject()
        : map(
            schema,
            preservesUnknown || schema.has(SchemaNode.PRESERVES_UNKNOWN_FIELDS),
            /* resource= */ true);
  }

  private Shape of(SchemaNode schema, boolean preservesUnknown) {
    Key key = new Key(schema, preservesUnknown);
    Shape shape = shapes.get(key);
    if (shape == null) {
      shape = create(schema, preservesUnknown);
      shapes.put(key, shape);
    }
    return shape;
  }

  private Shape create(SchemaNode schema, boolean inherited) {
    boolean preservesUnknown = inherited || schema.has(SchemaNode.PRESERVES_UNKNOWN_FIELDS);
    return switch (schema.type()) {
      case "object" -> map(schema, preservesUnknown, schema.has(SchemaNode.EMBEDDED_RESOURCE));
      case "array" -> list(schema, preservesUnknown);
      case "integer", "number" -> Leaf.NUMBER;
      case "boolean" -> Leaf.BOOLEAN;
      // As upstream, a string with a `format` other than `byte` may be any scalar.
      case "string" -> schema.has(SchemaNode.FORMATTED) ? Leaf.SCALAR : Leaf.STRING;
      default ->
          schema.propertyCount() == 0 && schema.items() == null && !schema.specifiesAdditional()
              ? Dynamic.ANY
              : new Dynamic(
                  map(schema, preservesUnknown, /* resource= */ false),
                  list(schema, preservesUnknown));
    };
  }

  private ListShape list(SchemaNode schema, boolean preservesUnknown) {
    SchemaNode items = schema.items();
    return new ListShape(
        items == null ? Dynamic.ANY_ATOMIC : of(items, preservesUnknown),
        !schema.has(SchemaNode.SET | SchemaNode.LIST_MAP),
        schema.has(SchemaNode.LIST_MAP) ? schema.mapKeys() : List.of());
  }

  /// @param resource whether the objects have `apiVersion`, `kind` and `metadata`
  private ObjectShape map(SchemaNode schema, boolean preservesUnknown, boolean resource) {
    return new ObjectShape(
        () -> properties(schema, preservesUnknown, resource),
        others(schema, preservesUnknown, resource),
        schema.has(SchemaNode.ATOMIC_MAP));
  }

  private List<Property> properties(SchemaNode schema, boolean preservesUnknown, boolean resource) {
    List<Property> properties = new ArrayList<>();
    for (int i = 0; i < schema.propertyCount(); i++) {
      SchemaNode node = schema.propertyAt(i);
      properties.add(
          Property.named(schema.nameAt(i), of(node, preservesUnknown), node.defaultValue()));
    }
    if (resource) {
      properties.add(Property.named("apiVersion", Leaf.STRING, Optional.empty()));
      properties.add(Property.named("kind", Leaf.STRING, Optional.empty()));
      properties.add(Property.named("metadata", builtIn.of(ObjectMeta.schema()), Optional.empty()));
    }
    return properties;
  }

  /// Returns the shape of the members that the schema does not specify by name.
  private Shape others(SchemaNode schema, boolean preservesUnknown, boolean resource) {
    SchemaNode additional = schema.additional();
    if (additional != null) {
      return of(additional, preservesUnknown);
    }
    if (schema.has(SchemaNode.NO_ADDITIONAL)) {
      return Leaf.UNDECLARED;
    }
    boolean allowsAnyName = preservesUnknown || (schema.propertyCount() == 0 && !resource);
    return allowsAnyName || schema.has(SchemaNode.ANY_ADDITIONAL) ? Dynamic.ANY : Leaf.UNDECLARED;
  }
}
