package io.binnacle.spi.scheduler;

import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// A node and its pods, as the scheduler sees them. Immutable.
public interface NodeInfo {
  /// The Node object.
  ObjectValue node();

  /// The pods on the node that have not finished, including those whose binding is in progress.
  List<ObjectValue> pods();

  /// Returns how much of a resource the node has for pods: millicores for `cpu`, bytes for
  /// `memory`, and otherwise the resource's own unit. Returns 0 if the node has none.
  long allocatable(String resource);

  /// Returns how much of a resource the [#pods] request, in the unit of [#allocatable].
  long requested(String resource);
}
