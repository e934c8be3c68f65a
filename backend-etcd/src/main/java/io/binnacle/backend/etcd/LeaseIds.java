package io.binnacle.backend.etcd;

import io.binnacle.mvcc.LeaseTable;
import io.binnacle.spi.storage.StorageException;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/// Maps the store's lease IDs to etcd's, which all clients of the etcd cluster share. The upper
/// bits identify the store, so that it can list its leases, and a restore can keep their IDs.
///
/// @param tag the upper bits
record LeaseIds(long tag) {
  /// The highest ID of a lease of the store.
  static final long MAX = (1L << 40) - 1;

  /// Set in every tag, and in no ID of a server's own lease.
  private static final long TAG_BIT = 1L << 62;

  static LeaseIds of(String storeId) {
    return new LeaseIds((hash(storeId) & ~MAX) | TAG_BIT);
  }

  /// Returns etcd's ID for the lease by which a server shows that it is running.
  static long ofServer(String identity) {
    return hash(identity) | 1;
  }

  private static long hash(String text) {
    UUID digest = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
    return digest.getLeastSignificantBits() & (TAG_BIT - 1);
  }

  /// @throws StorageException `LEASE_NOT_FOUND` if no lease can have this ID
  long toEtcd(long id) throws StorageException {
    if (id < 1 || id > MAX) {
      throw LeaseTable.notFound(id);
    }
    return tag | id;
  }

  /// Returns 0 for 0, which means no lease.
  long fromEtcd(long etcdId) {
    return etcdId & MAX;
  }

  boolean owns(long etcdId) {
    return (etcdId & ~MAX) == tag;
  }
}
