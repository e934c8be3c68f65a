package io.binnacle.controllers.scheduler.framework;

import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// A plugin that tries to make a pod schedulable which fits on no node. Called by one thread at a
/// time; must not block.
public interface PostFilter {

  /// What the plugin has found.
  sealed interface Result {
    /// The pod gets a node when the victims have been evicted from it.
    ///
    /// @param candidates the victims on each possible node, of which the scheduler chooses one
    /// @param message describes the chosen victims for the Event; may return an empty text
    record Preempts(List<Victims> candidates, Function<Victims, String> message)
        implements Result {}

    /// The plugin frees something that keeps the pod from being scheduled. The resulting change
    /// retries the pod.
    ///
    /// @param message what is freed, for the Event
    record Frees(String message, ApiWrite write) implements Result {}

    /// The plugin cannot make the pod schedulable.
    ///
    /// @param message why, for the Event; may be empty
    /// @param endsNomination whether to clear the pod's nominated node
    record Fails(String message, boolean endsNomination) implements Result {}
  }

  Result postFilter(PodInfo pod, Decision.Unschedulable failure, Cluster cluster);

  /// Returns what the plugin adds to the message of every pod group that does not fit.
  default Optional<String> groupMessage() {
    return Optional.empty();
  }
}
