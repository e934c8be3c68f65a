package io.binnacle.structural;

import io.binnacle.apimachinery.apply.PathElement.FieldName;
import io.binnacle.apimachinery.apply.TypeDef;
import io.binnacle.apimachinery.apply.TypeDef.ListDef;
import io.binnacle.apimachinery.apply.TypeDef.MapDef;
import io.binnacle.apimachinery.apply.TypeDef.MapDef.StructField;
import io.binnacle.apimachinery.apply.TypeDef.ScalarDef;
import io.binnacle.apimachinery.apply.TypeDef.ScalarKind;
import io.binnacle.apimachinery.apply.TypeDef.UntypedDef;
import io.binnacle.apimachinery.apply.TypeDefs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Derives the types of structured-merge-diff from a structural schema, as upstream does from the
/// OpenAPI document that it builds for the kind (`schemaconv`). Creates the types of inner objects
/// on first use. Thread-safe.
final class ApplyTypes {
  /// A value of any type, which is replaced as a whole (`__untyped_atomic_` upstream).
  private static final TypeDef UNTYPED_ATOMIC = new UntypedDef(/* atomic= */ true);

  /// A value of any type. Objects are merged member by member, lists are replaced as a whole
  /// (`__untyped_deduced_` upstream).
  private static final UntypedDef UNTYPED_DEDUCED = new UntypedDef(/* atomic= */ false);

  /// A scalar of any type.
  private static final ScalarDef SCALAR = new ScalarDef(ScalarKind.UNTYPED);

  /// The type of strings without a `format`, or with the format `byte`. As upstream, all others are
  /// [#SCALAR].
  private static final ScalarDef STRING = new ScalarDef(ScalarKind.STRING);

  private final TypeDefs builtIn;
  private final Map<Key, TypeDef> types = new ConcurrentHashMap<>();

  /// @param preservesUnknown whether an outer schema preserves unknown fields; if so, this one does
  ///   too
  private record Key(SchemaNode schema, boolean preservesUnknown) {}

  ApplyTypes(TypeDefs builtIn) {
    this.builtIn = builtIn;
  }

  /// Returns the type of the objects of a kind.
  ///
  /// @param preservesUnknown whether the whole definition preserves unknown fields
  MapDef ofObject(SchemaNode schema, boolean preservesUnknown) {
    return schema.type().isEmpty() && schema.propertyCount() == 0
        ? UNTYPED_DEDUCED.asMap()
        : map(
            schema,
            preservesUnknown || schema.has(SchemaNode.PRESERVES_UNKNOWN_FIELDS),
            /* resource= */ true);
  }

  private TypeDef of(SchemaNode schema, boolean preservesUnknown) {
    Key key = new Key(schema, preservesUnknown);
    TypeDef type = types.get(key);
    if (type == null) {
      type = create(schema, preservesUnknown);
      types.put(key, type);
    }
    return type;
  }

  private TypeDef create(SchemaNode schema, boolean inherited) {
    boolean preservesUnknown = inherited || schema.has(SchemaNode.PRESERVES_UNKNOWN_FIELDS);
    return switch (schema.type()) {
      case "object" -> map(schema, preservesUnknown, schema.has(SchemaNode.EMBEDDED_RESOURCE));
      case "array" -> list(schema, preservesUnknown);
      case "integer", "number" -> new ScalarDef(ScalarKind.NUMERIC);
      case "boolean" -> new ScalarDef(ScalarKind.BOOLEAN);
      case "string" -> schema.has(SchemaNode.FORMATTED) ? SCALAR : STRING;
      default ->
          schema.propertyCount() == 0 && schema.items() == null && !schema.specifiesAdditional()
              ? UNTYPED_DEDUCED
              : new UntypedDef(
                  map(schema, preservesUnknown, /* resource= */ false),
                  list(schema, preservesUnknown));
    };
  }

  private ListDef list(SchemaNode schema, boolean preservesUnknown) {
    SchemaNode items = schema.items();
    return new ListDef(
        items == null ? UNTYPED_ATOMIC : of(items, preservesUnknown),
        !schema.has(SchemaNode.SET | SchemaNode.LIST_MAP),
        schema.has(SchemaNode.LIST_MAP) ? schema.mapKeys() : List.of());
  }

  /// @param resource whether the objects have `apiVersion`, `kind` and `metadata`
  private MapDef map(SchemaNode schema, boolean preservesUnknown, boolean resource) {
    return MapDef.of(
        () -> fields(schema, preservesUnknown, resource),
        additionalType(schema, preservesUnknown, resource),
        schema.has(SchemaNode.ATOMIC_MAP));
  }

  private Map<String, StructField> fields(
      SchemaNode schema, boolean preservesUnknown, boolean resource) {
    Map<String, StructField> fields = HashMap.newHashMap(schema.propertyCount() + 3);
    for (int i = 0; i < schema.propertyCount(); i++) {
      String name = schema.nameAt(i);
      SchemaNode property = schema.propertyAt(i);
      fields.put(
          name,
          new StructField(
              new FieldName(name), of(property, preservesUnknown), property.defaultValue()));
    }
    if (resource) {
      putField(fields, "apiVersion", STRING);
      putField(fields, "kind", STRING);
      putField(fields, "metadata", builtIn.of(ObjectMeta.schema()));
    }
    return fields;
  }

  private static void putField(Map<String, StructField> fields, String name, TypeDef type) {
    fields.put(name, new StructField(new FieldName(name), type, Optional.empty()));
  }

  /// Returns the type of the members that the schema does not specify by name; null if it allows no
  /// such members.
  private @Nullable TypeDef additionalType(
      SchemaNode schema, boolean preservesUnknown, boolean resource) {
    SchemaNode additional = schema.additional();
    if (additional != null) {
      return of(additional, preservesUnknown);
    }
    if (schema.has(SchemaNode.NO_ADDITIONAL)) {
      return null;
    }
    boolean allowsAnyName = preservesUnknown || (schema.propertyCount() == 0 && !resource);
    return allowsAnyName || schema.has(SchemaNode.ANY_ADDITIONAL) ? UNTYPED_DEDUCED : null;
  }
}
