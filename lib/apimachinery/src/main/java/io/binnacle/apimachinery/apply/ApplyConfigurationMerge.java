package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.apply.Shape.Leaf;
import io.binnacle.apimachinery.apply.Shape.ListShape;
import io.binnacle.apimachinery.apply.Shape.ObjectShape;
import io.binnacle.apimachinery.apply.Shape.Property;
import io.binnacle.apimachinery.apply.VersionConverter.TypedObject;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
    Optional<String> errors = ShapeCheck.COMPUTED.errors(live.with(configuration));
    if (errors.isPresent()) {
      throw new UnmergeableException(
          "failed to convert patch object to typed object: " + errors.get());
    }
    List<String> atomics = new ArrayList<>();
    findAtomics(live.shape(), configuration, "", atomics);
    if (!atomics.isEmpty()) {
      throw new UnmergeableException(
          "invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: "
              + String.join(", ", atomics));
    }
    try {
      return Merge.of(live, configuration);
    } catch (SchemaMismatchException mismatch) {
      throw new UnmergeableException("failed to merge patch: " + mismatch.getMessage());
    }
  }

  /// Adds the paths of the lists, maps and structs that a merge would replace as a whole. Like
  /// upstream, does not look into the values of maps.
  private static void findAtomics(Shape declared, Value value, String path, List<String> found) {
    Shape shape = declared.of(value);
    if (shape.atomic() && !(shape instanceof Leaf)) {
      found.add(path);
    }
    if (shape instanceof ObjectShape members && value instanceof ObjectValue object) {
      for (int i = 0; i < object.size(); i++) {
        Property property = members.property(object.nameAt(i));
        if (property.isNamed()) {
          findAtomics(property.shape(), object.valueAt(i), path + property.step(), found);
        }
      }
    } else if (shape instanceof ListShape list && value instanceof ListValue items) {
      for (int i = 0; i < items.size(); i++) {
        findAtomics(list.items(), items.get(i), path + Step.index(i), found);
      }
    }
  }
}
