package io.binnacle.backend.raft.channel;

import java.util.Map;
import java.util.Optional;

/// What this member has stored about the members of its cluster. Thread-safe.
public interface KnownMembers {

  /// Returns the registered addresses as `host:port`, by member id. They may be outdated.
  Map<String, String> addresses();

  /// Returns the reason to refuse a connection of a member; empty if the member may connect.
  Optional<Refusal> refusal(String id);
}
