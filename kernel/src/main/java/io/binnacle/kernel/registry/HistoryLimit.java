package io.binnacle.kernel.registry;

import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.storage.Deadline;

/// Hides a part of the retained history from lists and watches, as if it were compacted.
/// Thread-safe; may block.
@FunctionalInterface
public interface HistoryLimit {
  HistoryLimit NONE = (_, _, _, _) -> 0;

  /// Returns the revision up to which changes are hidden. Any value up to `requested` means that
  /// the request is not limited.
  ///
  /// @param namespace empty for all namespaces
  /// @param requested the revision that a client lists at, or watches from
  long hiddenUpTo(ResourceDefinition resource, String namespace, long requested, Deadline deadline);
}
