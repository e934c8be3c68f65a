package io.binnacle.structural;

import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.apimachinery.schema.NormalizedObject;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import io.binnacle.structural.ValuePath.Notation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decodes untyped objects by the schema of a custom resource: decodes metadata as `ObjectMeta`,
/// drops unknown fields, and drops nulls where the schema is not nullable and has no default.
/// Unchanged values stay the same instances. Confined to one call.
final class ObjectCoercer {
  /// A step of decoding.
  enum Step {
    /// Drops fields that the schema does not specify.
    PRUNE,
    /// Drops nulls where the schema is not nullable and has no default.
    DROP_NULLS,
    /// Decodes metadata, and refuses what has the wrong type.
    DECODE_METADATA,
    /// Decodes metadata, and drops fields of the wrong type. Stored objects can have such fields:
    /// early versions of upstream did not validate metadata.
    DROP_MALFORMED_METADATA
  }

  /// The limit of the total length of the reported paths: each may be as long as the object.
  private static final int MAX_REPORTED_LENGTH = 3 << 20;

  private final boolean prunes;
  private final boolean dropsNulls;
  private final boolean decodesMetadata;
  private final boolean dropsMalformed;
  private final ValuePath path = new ValuePath();
  private final List<String> unknown = new ArrayList<>();
  private final List<String> unknownInEmbeddedMetadata = new ArrayList<>();
  private int reportedLength;

  ObjectCoercer(Set<Step> steps) {
    this.prunes = steps.contains(Step.PRUNE);
    this.dropsNulls = steps.contains(Step.DROP_NULLS);
    this.decodesMetadata = steps.contains(Step.DECODE_METADATA);
    this.dropsMalformed = steps.contains(Step.DROP_MALFORMED_METADATA);
  }

  /// Decodes an object of the kind.
  ///
  /// @throws IllTypedException if its metadata has the wrong type
  /// @throws MalformedMetadataException if the metadata of an embedded object has the wrong type
  NormalizedObject decode(ObjectValue document, SchemaNode schema)
      throws IllTypedException, MalformedMetadataException {
    List<String> paths = new ArrayList<>();
    boolean keepsUnknown = !prunes || schema.has(SchemaNode.PRESERVES_UNKNOWN_FIELDS);
    ObjectValue.Builder result = ObjectValue.builder(document.size());
    for (int i = 0; i < document.size(); i++) {
      String name = document.nameAt(i);
      Value value = document.valueAt(i);
      if (name.equals("metadata")) {
        result.append(name, decodeMetadata(value, paths));
      } else if (isTypeMeta(name)) {
        result.append(name, value);
      } else {
        appendMember(name, value, schema, keepsUnknown, result);
      }
    }
    Collections.sort(unknown);
    Collections.sort(unknownInEmbeddedMetadata);
    paths.addAll(unknown);
    paths.addAll(unknownInEmbeddedMetadata);
    return new NormalizedObject(result.build(), paths);
  }

  /// Decodes a part of an object.
  Value decodePart(Value value, SchemaNode schema) throws MalformedMetadataException {
    return coerce(value, schema, !prunes);
  }

  /// Decodes an item of a list that has `x-kubernetes-preserve-unknown-fields`.
  Value decodePreservedItem(Value item, SchemaNode schema) throws MalformedMetadataException {
    return coerce(item, schema, /* keepsUnknown= */ true);
  }

  private static boolean isTypeMeta(String name) {
    return name.equals("apiVersion") || name.equals("kind");
  }

  /// Returns whether a field is one that all objects have, whatever their schema specifies.
  static boolean isMeta(String name) {
    return isTypeMeta(name) || name.equals("metadata");
  }

  /// @param schema the schema; null if there is none, so that all members are unknown
  /// @param keepsUnknown whether unknown fields are kept
  private Value coerce(Value value, @Nullable SchemaNode schema, boolean keepsUnknown)
      throws MalformedMetadataException {
    if (schema == null && keepsUnknown) {
      return value;
    }
    return switch (value) {
      case ObjectValue object -> coerceMembers(object, schema, keepsUnknown);
      case ListValue list -> coerceItems(list, schema, keepsUnknown);
      default -> value;
    };
  }

  private ObjectValue coerceMembers(
      ObjectValue object, @Nullable SchemaNode schema, boolean inherited)
      throws MalformedMetadataException {
    if (schema == null) {
      for (int i = 0; i < object.size(); i++) {
        reportUnknown(object.nameAt(i));
      }
      return ObjectValue.empty();
    }
    boolean keepsUnknown = inherited || schema.has(SchemaNode.PRESERVES_UNKNOWN_FIELDS);
    ObjectValue.Builder result = ObjectValue.builder(object.size());
    boolean changed = false;
    for (int i = 0; i < object.size(); i++) {
      int before = result.size();
      Value value = object.valueAt(i);
      Value coerced = appendMember(object.nameAt(i), value, schema, keepsUnknown, result);
      changed |= result.size() == before || !same(coerced, value);
    }
    return changed ? result.build() : object;
  }

  /// Appends a member to the result unless it is dropped.
  ///
  /// @return the decoded value of the member; the given one if the member was dropped
  private Value appendMember(
      String name, Value value, SchemaNode schema, boolean keepsUnknown, ObjectValue.Builder result)
      throws MalformedMetadataException {
    SchemaNode property = schema.property(name);
    SchemaNode inner = property == null ? schema.additional() : property;
    if (dropsNulls
        && value == NullValue.NULL
        && inner != null
        && !inner.has(SchemaNode.NULLABLE)
        && inner.defaultValue().isEmpty()) {
      return value;
    }
    boolean specified = property != null || schema.specifiesAdditional();
    boolean embedded = schema.has(SchemaNode.EMBEDDED_RESOURCE);
    if (embedded && isMeta(name)) {
      return appendEmbeddedMetadata(name, value, result);
    }
    if (!specified && !keepsUnknown) {
      reportUnknown(name);
      return value;
    }
    Value coerced = value;
    if (specified) {
      if (property == null) {
        path.enterEntry(name);
      } else {
        path.enterProperty(name);
      }
      // Within a specified field, pruning starts again.
      coerced = coerce(value, inner, !prunes);
      path.leave();
    }
    result.append(name, coerced);
    return coerced;
  }

  private ListValue coerceItems(ListValue list, @Nullable SchemaNode schema, boolean inherited)
      throws MalformedMetadataException {
    boolean keepsUnknown =
        inherited || (schema != null && schema.has(SchemaNode.PRESERVES_UNKNOWN_FIELDS));
    SchemaNode inner = schema == null ? null : schema.items();
    List<Value> changed = null;
    for (int i = 0; i < list.size(); i++) {
      path.enterItem(i);
      Value coerced = coerce(list.get(i), inner, keepsUnknown);
      path.leave();
      if (!same(coerced, list.get(i))) {
        changed = changed == null ? new ArrayList<>(list.items()) : changed;
        changed.set(i, coerced);
      }
    }
    return changed == null ? list : new ListValue(changed);
  }

  /// Decodes the metadata of the object itself.
  private ObjectValue decodeMetadata(Value value, List<String> paths) throws IllTypedException {
    if (dropsMalformed) {
      return ObjectMeta.decodeWellTyped(value);
    }
    NormalizedObject metadata = ObjectMeta.decode(value);
    metadata.unknownFields().forEach(field -> paths.add("metadata." + field));
    return metadata.object();
  }

  /// Appends `apiVersion`, `kind` or `metadata` of an embedded object, and returns its value.
  private Value appendEmbeddedMetadata(String name, Value value, ObjectValue.Builder result)
      throws MalformedMetadataException {
    if (!decodesMetadata && !dropsMalformed) {
      result.append(name, value);
      return value;
    }
    if (isTypeMeta(name)) {
      if (value instanceof TextValue) {
        result.append(name, value);
      } else if (!dropsMalformed) {
        throw malformed(name, value, "must be a string");
      }
      return value;
    }
    Value metadata;
    if (dropsMalformed) {
      boolean decodable = value instanceof ObjectValue || value == NullValue.NULL;
      metadata = decodable ? ObjectMeta.decodeWellTyped(value) : value;
    } else {
      try {
        NormalizedObject decoded = ObjectMeta.decode(value);
        metadata = decoded.object();
        if (!decoded.unknownFields().isEmpty() && reportedLength <= MAX_REPORTED_LENGTH) {
          String prefix = path.text(Notation.FIELD_PATH, name) + ".";
          decoded.unknownFields().forEach(f -> report(prefix + f, unknownInEmbeddedMetadata));
        }
      } catch (IllTypedException illTyped) {
        throw malformed(name, value, String.valueOf(illTyped.getMessage()));
      }
    }
    metadata = metadata.equals(value) ? value : metadata;
    result.append(name, metadata);
    return metadata;
  }

  private MalformedMetadataException malformed(String name, Value value, String detail) {
    return new MalformedMetadataException(
        FieldError.invalid(
            path.text(Notation.FIELD_PATH, name), GoValues.errorText(value), detail));
  }

  private void reportUnknown(String name) {
    if (reportedLength <= MAX_REPORTED_LENGTH) {
      report(path.text(Notation.UNKNOWN_FIELD, name), unknown);
    }
  }

  private void report(String field, List<String> fields) {
    if (reportedLength <= MAX_REPORTED_LENGTH) {
      fields.add(field);
      reportedLength += field.length();
    }
  }

  /// Compares by identity, which suffices: values that did not change are the same instances.
  @SuppressWarnings("ReferenceEquality")
  private static boolean same(Value one, Value other) {
    return one == other;
  }
}
