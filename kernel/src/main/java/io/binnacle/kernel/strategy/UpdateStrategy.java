package io.binnacle.kernel.strategy;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// Prepares and validates updates through one path, as upstream's update strategy of a resource or
/// subresource does.
@FunctionalInterface
public interface UpdateStrategy {
  /// Returns the object to store, with only those changes that the path allows.
  ObjectValue prepare(ObjectValue object, ObjectValue old, WriteContext context);

  default List<FieldError> validate(ObjectValue object, ObjectValue old, WriteContext context) {
    return List.of();
  }

  /// Whether the update is treated as one of the object itself, with allocations and warnings.
  default boolean usesMainStrategy() {
    return false;
  }
}
