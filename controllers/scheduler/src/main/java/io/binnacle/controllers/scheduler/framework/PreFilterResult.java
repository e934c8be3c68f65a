package io.binnacle.controllers.scheduler.framework;

import java.util.Optional;
import java.util.Set;

/// What a plugin knows about a pod before it checks single nodes.
public sealed interface PreFilterResult {

  /// The plugin rejects no node.
  record Skip() implements PreFilterResult {}

  /// The pod fits on no node.
  record Rejected(Rejection rejection) implements PreFilterResult {}

  /// The plugin checks each node.
  ///
  /// @param candidates the names of the only nodes that are possible; empty if all are
  record Filter(NodeFilter filter, Optional<Set<String>> candidates) implements PreFilterResult {}

  static PreFilterResult skip() {
    return new Skip();
  }

  static PreFilterResult filter(NodeFilter filter) {
    return new Filter(filter, Optional.empty());
  }

  /// Rejects all nodes for a reason that preemption cannot resolve.
  static PreFilterResult rejected(String reason) {
    return new Rejected(Rejection.unresolvable(reason));
  }
}
