package io.binnacle.flowcontrol;

import io.binnacle.spi.model.GroupVersionResource;
import java.util.Optional;

/// Tells how large the collections of objects are. Thread-safe; quick.
@FunctionalInterface
public interface CollectionSizes {

  /// Returns the size of a collection; empty if the server does not store the resource.
  Optional<Size> of(GroupVersionResource resource);

  /// @param objects the number of objects
  /// @param averageBytes the average size of an object
  record Size(long objects, long averageBytes) {}
}
