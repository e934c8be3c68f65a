package io.binnacle.spi.storage;

import java.util.List;
import java.util.Optional;

/// Which of the servers of a store leads, as one of them knows it at one moment.
///
/// Some work is done by the leader alone: it runs the controllers, deletes the objects of
/// namespaces and makes scheduled backups. Another server takes that over when it becomes the
/// leader. So a store must choose a new leader within seconds when the leader stops or is cut off,
/// and a server that is cut off must no longer name itself by then. If two servers name themselves
/// for a moment, some work is done twice, but no data is harmed: their writes are conditional.
///
/// A store in a database, where each server renews a row that expires, and the oldest row leads:
///
/// ```java
/// public Optional<Leadership> leadership() {
///   List<String> servers = ownRowExpiry.passed() ? List.of() : namesAtLastRenewal;
///   return Optional.of(new Leadership(databaseId, name, servers.stream().findFirst(), servers));
/// }
/// ```
///
/// @param cluster the permanent id of the store, which is the same on all its servers and differs
///   from that of every other store; may be empty before [StorageBackend#start]
/// @param self the name of this server, which no other running server of the store has: usually
///   [io.binnacle.spi.PeerNetwork#name]; may be empty before [StorageBackend#start]
/// @param leader the name of the leader; empty while this server knows none
/// @param servers the names of the running servers of a shared store, this one among them, which
///   `binnacle status` shows; empty while this server knows no leader, and for a replicated store,
///   whose [Membership] lists them
/// @since 1.2
public record Leadership(
    String cluster, String self, Optional<String> leader, List<String> servers) {
  public Leadership {
    servers = List.copyOf(servers);
  }

  /// Returns whether this server is the leader.
  public boolean isLeader() {
    return leader.filter(self::equals).isPresent();
  }
}
