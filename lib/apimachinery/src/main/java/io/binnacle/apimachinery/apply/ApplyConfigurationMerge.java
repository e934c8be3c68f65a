package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.apply.TypeDef.MapDef.StructField;
import io.binnacle.apimachinery.apply.VersionConverter.TypedObject;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;

/// Merges apply configurations into objects without regard to field managers, as upstream's
/// mutating admission policies do. Pure.
final class ApplyConfigurationMerge {
  private ApplyConfigurationMerge() {}

  /// Returns the object with the fields that the configuration has.
  ///
  /// @throws UnmergeableException when the configuration does not match the schema, or would
  ///   replace a value that cannot be merged
  static ObjectValue merge(TypedObject live, ObjectValue configuration)
      throws UnmergeableException {
    TypeDef.MapDef type = live.type().typeDef();
    String errors = ValidatingWalker.errorsOfCelValue(type, configuration);
    if (!errors.isEmpty()) {
      throw new UnmergeableException("failed to convert patch object to typed object: " + errors);
    }
    List<String> atomics = new ArrayList<>();
    findAtomics(type, configuration, "", atomics);
    if (!atomics.isEmpty()) {
      throw new UnmergeableException(
          "invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: "
              + String.join(", ", atomics));
    }
    try {
      return MergingWalker.merge(type, live.object(), configuration);
    } catch (SchemaMismatchException mismatch) {
      throw new UnmergeableException("failed to merge patch: " + mismatch.getMessage());
    }
  }

  /// Adds the paths of the lists, maps and structs that a merge would replace as a whole. Like
  /// upstream, does not look into the values of maps.
  private static void findAtomics(TypeDef declared, Value value, String path, List<String> found) {
    TypeDef type = declared.resolve(value);
    TypeDef.MapDef map = type.asMap();
    if (value instanceof ObjectValue object && map != null) {
      if (map.atomic()) {
        found.add(path);
      }
      for (int i = 0; i < object.size(); i++) {
        StructField field = map.field(object.nameAt(i));
        if (field != null) {
          findAtomics(field.type(), object.valueAt(i), path + field.element(), found);
        }
      }
    }
    TypeDef.ListDef list = type.asList();
    if (value instanceof ListValue items && list != null) {
      if (list.atomic()) {
        found.add(path);
      }
      for (int i = 0; i < items.size(); i++) {
        findAtomics(list.element(), items.get(i), path + new PathElement.Index(i), found);
      }
    }
  }
}
