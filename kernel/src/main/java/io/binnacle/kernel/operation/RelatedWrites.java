package io.binnacle.kernel.operation;

import io.binnacle.kernel.registry.ObjectStore.RelatedWrite;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// Returns the writes of other objects that must be in the same commit as the write of an object.
/// If one of them conflicts, the whole write is retried. Thread-safe.
@FunctionalInterface
public interface RelatedWrites {
  RelatedWrites NONE = (_, _, _) -> List.of();

  /// @param before the stored object; empty when it is created
  /// @param after the new object; empty when it is removed
  List<RelatedWrite> of(ObjectKey key, Optional<ObjectVersion> before, Optional<ObjectValue> after);
}
