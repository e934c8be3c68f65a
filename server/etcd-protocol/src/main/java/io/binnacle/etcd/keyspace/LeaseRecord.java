package io.binnacle.etcd.keyspace;

import io.binnacle.spi.storage.Lease;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.StorageException;
import java.time.Duration;

/// A lease of the clients. They may choose its id, and must not reach the store leases of the API
/// server, so they never see the id of the store lease behind it.
///
/// @param id the id by which clients know it
/// @param seconds the time to live that was granted
public record LeaseRecord(long id, long seconds, long storeLeaseId) {
  /// Stores count time in nanoseconds, of which etcd's longest lease has nearly too many.
  private static final Duration LONGEST_STORE_LEASE = Duration.ofDays(50 * 365);

  /// Grants the store lease for a new record, which the caller then stores.
  public static LeaseRecord grant(Leases leases, long id, long seconds) throws StorageException {
    return new LeaseRecord(id, seconds, leases.grant(storeLeaseTime(seconds)).id());
  }

  /// Returns the time to live of the store lease behind a lease of so many seconds.
  public static Duration storeLeaseTime(long seconds) {
    return Duration.ofSeconds(Math.min(seconds, LONGEST_STORE_LEASE.toSeconds()));
  }

  /// Returns the whole seconds that are left of it.
  public long remainingSeconds(Lease storeLease) {
    long beyondStoreLease = Math.max(0, seconds - LONGEST_STORE_LEASE.toSeconds());
    return Math.min(seconds, storeLease.remaining().toSeconds() + beyondStoreLease);
  }
}
