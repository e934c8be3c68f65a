package io.binnacle.apimachinery.schema;

import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;

/// A field of a struct.
///
/// @param name the JSON name
/// @param schema its type
/// @param protoPath the protobuf field numbers that lead to the field: one, or several where Go
///   embeds structs inline
/// @param presence when the field is written to JSON
/// @param required whether OpenAPI lists it as required
/// @param patchStrategies the strategies of strategic merge patch: `merge`, `replace`, `retainKeys`
/// @param patchMergeKey the merge key of strategic merge patch for a list; may be empty
/// @param enumValues the allowed values of an enum; empty for other fields
/// @param granular whether server-side apply merges the struct field by field although its type is
///   atomic (`x-kubernetes-map-type: granular` on the field)
/// @param defaultValue the default that OpenAPI publishes
/// @param embedded the embedded Go struct that declares the field, with dots between nested ones;
///   may be empty
public record Field(
    String name,
    Schema schema,
    List<Integer> protoPath,
    JsonPresence presence,
    boolean required,
    List<String> patchStrategies,
    String patchMergeKey,
    List<String> enumValues,
    boolean granular,
    Optional<Value> defaultValue,
    String embedded) {
  public Field {
    protoPath = List.copyOf(protoPath);
    patchStrategies = List.copyOf(patchStrategies);
    enumValues = List.copyOf(enumValues);
  }

  /// Whether the field is a list or map that can be empty or null. Other fields are left out then.
  boolean keepsEmptyCollection() {
    return presence == JsonPresence.ALWAYS
        && (schema instanceof ListSchema || schema instanceof MapSchema);
  }
}
