package io.binnacle.kernel.catalog;

import io.binnacle.spi.value.ObjectValue;

/// The CustomResourceDefinition of a custom resource. To save memory, its schemas are not kept but
/// read from the stored object when they are needed. Thread-safe.
public interface StoredCrd {
  /// Returns the definition without schemas, annotations and managed fields.
  ObjectValue withoutSchemas();

  /// Reads the whole definition.
  ObjectValue read();
}
