package io.binnacle.apimachinery.patch;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.schema.AnySchema;
import io.binnacle.apimachinery.schema.Field;
import io.binnacle.apimachinery.schema.ListSchema;
import io.binnacle.apimachinery.schema.MapSchema;
import io.binnacle.apimachinery.schema.ScalarSchema;
import io.binnacle.apimachinery.schema.Schema;
import io.binnacle.apimachinery.schema.StructSchema;

/// How strategic merge patch merges a field.
///
/// @param schema the type of the field, or of the items for a list
/// @param strategy `merge`, `replace`, or empty for the default of the type
/// @param mergeKey the merge key of list items; may be empty
record PatchMeta(Schema schema, String strategy, String mergeKey) {

  /// Returns how to merge a field whose value is an object.
  static PatchMeta ofObject(Schema owner, String name) {
    return switch (owner) {
      case StructSchema struct ->
          struct
              .field(name)
              .map(field -> new PatchMeta(field.schema(), strategy(field), field.patchMergeKey()))
              .orElseThrow(() -> ApiErrors.withoutReason(unknownField(struct.goName(), name)));
      case MapSchema map -> new PatchMeta(map.value(), "", "");
      case AnySchema(boolean objectOnly) ->
          throw ApiErrors.withoutReason(unknownField(objectOnly ? "RawExtension" : "JSON", name));
      case ListSchema list ->
          throw ApiErrors.withoutReason(
              "merging an object in json but data type is not struct, instead is: slice");
      case ScalarSchema scalar ->
          throw ApiErrors.withoutReason(
              "merging an object in json but data type is not struct, instead is: string");
    };
  }

  /// Returns how to merge a field whose value is a list.
  static PatchMeta ofList(Schema owner, String name) {
    PatchMeta member = ofObject(owner, name);
    if (member.schema instanceof ListSchema list) {
      return new PatchMeta(list.element(), member.strategy, member.mergeKey);
    }
    throw ApiErrors.withoutReason("expected slice or array type, but got: struct");
  }

  /// Returns the patch strategy of a field. Leaves out `retainKeys`, which only matters to clients
  /// that create patches: they add `$retainKeys` to the patch.
  private static String strategy(Field field) {
    return field.patchStrategies().stream()
        .filter(strategy -> !strategy.equals("retainKeys"))
        .findFirst()
        .orElse("");
  }

  private static String unknownField(String struct, String name) {
    return "unable to find api field in struct " + struct + " for the json field \"" + name + "\"";
  }
}
