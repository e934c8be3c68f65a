package io.binnacle.spi;

import java.util.Map;

/// How a server enters its cluster: it creates a new one or joins an existing one.
public sealed interface Entrance {

  /// The server creates a cluster, of which it is the only member at first.
  record Init() implements Entrance {}

  /// The server joins a cluster, first as a learner, which receives all data but does not vote.
  ///
  /// @param cluster the id of the cluster, as `Membership#cluster` returns it on the members
  /// @param members the members' peer addresses, `host:port`, by their names; empty only if the
  ///   servers share a store that has no members
  /// @param learner whether it is to stay a learner; otherwise it becomes a voter when it has
  ///   caught up
  record Join(String cluster, Map<String, String> members, boolean learner) implements Entrance {
    public Join {
      members = Map.copyOf(members);
    }
  }
}
