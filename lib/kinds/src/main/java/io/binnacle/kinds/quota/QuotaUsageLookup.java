package io.binnacle.kinds.quota;

import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// The other objects on which the usage of an object can depend. What cannot be read counts as
/// missing. Thread-safe.
public interface QuotaUsageLookup {
  Optional<ObjectValue> get(GroupVersionResource resource, ObjectKey key);

  /// @param namespace empty for all namespaces
  List<ObjectValue> list(GroupVersionResource resource, String namespace);

  static QuotaUsageLookup of(ObjectReader reader) {
    return new QuotaUsageLookup() {
      @Override
      public Optional<ObjectValue> get(GroupVersionResource resource, ObjectKey key) {
        try {
          return reader.get(resource, key);
        } catch (SpiException unreadable) {
          return Optional.empty();
        }
      }

      @Override
      public List<ObjectValue> list(GroupVersionResource resource, String namespace) {
        try {
          return reader.list(resource, namespace);
        } catch (SpiException unreadable) {
          return List.of();
        }
      }
    };
  }
}
