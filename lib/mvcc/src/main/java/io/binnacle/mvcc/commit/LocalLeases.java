package io.binnacle.mvcc.commit;

import io.binnacle.mvcc.EntryTree;
import io.binnacle.mvcc.LeaseTable;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Lease;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.threads.PeriodicTasks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Grants, renews and expires the store's leases. Their ids and TTLs are durable, but the remaining
/// times are not: after a restart, every lease has its full TTL again. Time is measured by the
/// monotonic clock, which corrections of the wall clock do not affect.
///
/// Thread-safe.
final class LocalLeases implements Leases {
  private static final Logger LOG = LoggerFactory.getLogger(LocalLeases.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final CommitWriter writer;
  private final PeriodicTasks tasks = new PeriodicTasks();

  /// Changed by the writer's thread alone.
  private final LeaseTable<ActiveLease> leases;

  LocalLeases(CommitWriter writer, SortedMap<Long, Long> stored, long lastId, EntryTree state) {
    this.writer = writer;
    this.leases = new LeaseTable<>(new TreeMap<>(), lastId, state);
    stored.forEach(
        (id, ttlMillis) -> leases.put(id, new ActiveLease(id, Duration.ofMillis(ttlMillis))));
  }

  /// One lease. Thread-safe.
  private static final class ActiveLease {
    private final long id;
    private final Duration ttl;
    private long deadline;
    private boolean ending;

    ActiveLease(long id, Duration ttl) {
      this.id = id;
      this.ttl = ttl;
      this.deadline = System.nanoTime() + ttl.toNanos();
    }

    synchronized boolean renew() {
      if (!ending) {
        deadline = System.nanoTime() + ttl.toNanos();
      }
      return !ending;
    }

    /// Marks the lease as ending, so that it can no longer be renewed. Returns false if it is
    /// ending already.
    synchronized boolean markEnding() {
      if (ending) {
        return false;
      }
      ending = true;
      return true;
    }

    /// Marks the lease as ending if it has expired. Returns false if it has not, or is ending
    /// already.
    synchronized boolean markEndingIfExpired() {
      return remainingNanos() == 0 && markEnding();
    }

    synchronized void unmarkEnding() {
      ending = false;
    }

    synchronized boolean isAlive() {
      return !ending;
    }

    synchronized long remainingNanos() {
      return Math.max(0, deadline - System.nanoTime());
    }

    Lease toLease() {
      return new Lease(id, ttl, Duration.ofNanos(remainingNanos()));
    }
  }

  void start() {
    tasks.start(Thread.ofVirtual().name("store-leases"), POLL_INTERVAL, this::expire);
  }

  void close() {
    tasks.close();
  }

  @Override
  public Lease grant(Duration ttl) throws StorageException {
    Duration granted = LeaseTable.grantedTtl(ttl);
    return writer.write(
        batch -> {
          long id = leases.nextId();
          batch.add(
              new StoreMutation.LeaseGranted(id, granted.toMillis()),
              () -> leases.put(id, new ActiveLease(id, granted)));
          return new Lease(id, granted, granted);
        },
        Deadline.usual());
  }

  @Override
  public Lease keepAlive(long id) throws StorageException {
    writer.checkServing();
    ActiveLease lease = leases.find(id);
    if (!lease.renew()) {
      throw LeaseTable.notFound(id);
    }
    return lease.toLease();
  }

  @Override
  public void revoke(long id) throws StorageException {
    if (!writer.write(
        batch -> endIf(leases.find(id), ActiveLease::markEnding, batch), Deadline.usual())) {
      throw LeaseTable.notFound(id);
    }
  }

  @Override
  public Lease timeToLive(long id) throws StorageException {
    writer.checkServing();
    return leases.find(id).toLease();
  }

  @Override
  public List<Lease> list() throws StorageException {
    writer.checkServing();
    return leases.all().values().stream().map(ActiveLease::toLease).toList();
  }

  /// Returns the TTLs of the leases in milliseconds, by lease id.
  Map<Long, Long> ttls() {
    Map<Long, Long> times = new TreeMap<>();
    leases.all().forEach((id, lease) -> times.put(id, lease.ttl.toMillis()));
    return times;
  }

  /// Checks that the lease of every put exists.
  void checkLeasesExist(List<Change> changes) throws StorageException {
    leases.checkLeases(changes, ActiveLease::isAlive);
  }

  /// Attaches changed keys to their new leases, and detaches them from their old ones. Called by
  /// the writer.
  void updateAttachedKeys(List<StoreRevision> revisions) {
    revisions.forEach(leases::updateAttachedKeys);
  }

  /// Adds the end of a lease and the deletion of its keys to a batch.
  ///
  /// @return false if `mark` does not mark the lease as ending, so that nothing was added
  private boolean endIf(ActiveLease lease, Predicate<ActiveLease> mark, WriteBatch batch) {
    if (!mark.test(lease)) {
      return false;
    }
    // Keys that this batch attached to the lease are not in the table yet.
    Set<Bytes> candidates = new TreeSet<>(leases.keys(lease.id));
    for (StoreRevision revision : batch.revisions()) {
      revision.events().forEach(event -> candidates.add(event.key()));
    }
    List<Change> deletions = new ArrayList<>();
    for (Bytes key : candidates) {
      if (batch
          .newest()
          .state()
          .get(key)
          .filter(entry -> entry.leaseId() == lease.id)
          .isPresent()) {
        deletions.add(new Change.Delete(key));
      }
    }
    batch.apply(deletions);
    batch.add(new StoreMutation.LeaseEnded(lease.id), () -> leases.remove(lease.id));
    batch.reversals().add(lease::unmarkEnding);
    return true;
  }

  private void expire() {
    for (ActiveLease lease : leases.all().values()) {
      if (lease.remainingNanos() == 0 && writer.stopCause().isEmpty()) {
        expire(lease);
      }
    }
  }

  private void expire(ActiveLease lease) {
    try {
      writer.write(
          batch -> endIf(lease, ActiveLease::markEndingIfExpired, batch), Deadline.usual());
    } catch (StorageException e) {
      LOG.atDebug().setCause(e).log("failed to expire a lease; retrying");
    }
  }
}
