package io.binnacle.kernel.registry;

import io.binnacle.spi.model.ObjectKey;
import java.util.Optional;
import java.util.function.Predicate;

/// Selects the objects of a list or a watch.
@FunctionalInterface
public interface ObjectFilter extends Predicate<ObjectVersion> {
  /// Selects all objects that can be decrypted, and does not fail because of the others.
  ObjectFilter READABLE =
      new ObjectFilter() {
        @Override
        public boolean test(ObjectVersion object) {
          return true;
        }

        @Override
        public boolean maySelect(ObjectKey key) {
          return false;
        }
      };

  /// A field by which watchers are indexed, with the value that it must have.
  record IndexedField(String path, String value) {}

  /// Returns a field that has the same value in all selected objects. It must never change.
  default Optional<IndexedField> indexedField() {
    return Optional.empty();
  }

  /// Whether an object that cannot be decrypted, so that only its key is known, may be among the
  /// selected ones. The list or watch then fails, because it would be incomplete.
  default boolean maySelect(ObjectKey key) {
    return true;
  }
}
