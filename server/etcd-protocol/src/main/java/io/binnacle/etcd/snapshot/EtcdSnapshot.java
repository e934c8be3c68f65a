package io.binnacle.etcd.snapshot;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import java.util.List;
import java.util.Map;

/// What a snapshot of etcd has, without earlier revisions.
///
/// @param entries the keys that exist at the revision, in their order. The list is not copied: it
///   may read them from a file
/// @param leases the time to live of each lease in seconds, by its id
public record EtcdSnapshot(long revision, List<Entry> entries, Map<Long, Long> leases, Auth auth) {
  public EtcdSnapshot {
    leases = HashTables.copyOf(leases);
  }

  /// @param revision counts the changes of users and roles
  /// @param users the messages `authpb.User`, by name
  /// @param roles the messages `authpb.Role`, by name
  public record Auth(
      boolean isEnabled, long revision, Map<Bytes, Bytes> users, Map<Bytes, Bytes> roles) {
    public static final Auth NONE = new Auth(/* isEnabled= */ false, 1, Map.of(), Map.of());

    public Auth {
      users = HashTables.copyOf(users);
      roles = HashTables.copyOf(roles);
    }
  }
}
