package io.binnacle.kernel.registry;

import io.binnacle.spi.Ticker;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.StorageException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/// Grants store leases that many objects share, as upstream's lease manager does, so that a hundred
/// thousand Events do not need as many leases: up to 1000 objects created within a minute, or 5% of
/// their time to live, expire together. Thread-safe.
final class SharedStoreLeases {
  private static final Duration MAX_SHARING_TIME = Duration.ofMinutes(1);
  private static final int MAX_OBJECTS = 1000;

  private final Leases leases;
  private final Ticker ticker;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<Duration, SharedLease> current = new HashMap<>();

  SharedStoreLeases(Leases leases, Ticker ticker) {
    this.leases = leases;
    this.ticker = ticker;
  }

  private record SharedLease(long id, long grantedAt, int objects) {
    boolean hasRoom(long now, Duration sharingTime) {
      return objects < MAX_OBJECTS && now - grantedAt < sharingTime.toNanos();
    }
  }

  /// Returns a lease that lasts at least `ttl` from now.
  ///
  /// @throws StorageException `TIMEOUT` when no lease is available in time, or the store's own
  ///   error
  long lease(Duration ttl, Deadline deadline) throws StorageException {
    lockWithin(deadline);
    try {
      Duration sharingTime = Collections.min(List.of(MAX_SHARING_TIME, ttl.dividedBy(20)));
      SharedLease shared = current.get(ttl);
      if (shared == null || !shared.hasRoom(ticker.nanoTime(), sharingTime)) {
        // Read before the grant, so that the lease never seems to last longer than it does.
        long beforeGrant = ticker.nanoTime();
        shared = new SharedLease(leases.grant(ttl.plus(sharingTime)).id(), beforeGrant, 0);
      }
      current.put(ttl, new SharedLease(shared.id(), shared.grantedAt(), shared.objects() + 1));
      return shared.id();
    } finally {
      lock.unlock();
    }
  }

  /// Stops using a lease that the store no longer knows, because it was revoked.
  void forget(long id) {
    lock.lock();
    try {
      current.values().removeIf(shared -> shared.id() == id);
    } finally {
      lock.unlock();
    }
  }

  private void lockWithin(Deadline deadline) throws StorageException {
    try {
      if (!lock.tryLock(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS)) {
        throw new StorageException(
            StorageException.Code.TIMEOUT, "timed out waiting for a store lease");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StorageException(StorageException.Code.TIMEOUT, "interrupted", e);
    }
  }
}
