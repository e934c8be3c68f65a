package io.binnacle.spi.scheduler;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// Ranks the nodes that passed all filters. The pod gets the node with the highest sum of scores,
/// each multiplied by its plugin's `weight` in the profile (1 by default).
public non-sealed interface ScorePlugin extends SchedulerPlugin {
  /// Computes what the plugin needs to know about a pod. Not called if only one node is feasible.
  ///
  /// @param nodes the feasible nodes; a view that is valid only during this call
  /// @return the scorer, which holds that state; empty if the plugin has no preference
  Optional<Scorer> preScore(ObjectValue pod, List<NodeInfo> nodes) throws SpiException;
}
