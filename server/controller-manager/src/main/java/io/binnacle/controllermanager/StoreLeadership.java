package io.binnacle.controllermanager;

/// Tells whether this server leads the store.
public interface StoreLeadership {
  boolean isLeader();

  /// Whether the store chooses a leader among its servers. Otherwise every server that uses it
  /// counts as the leader.
  boolean choosesLeader();
}
