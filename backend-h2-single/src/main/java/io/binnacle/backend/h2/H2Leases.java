package io.binnacle.backend.h2;

import io.binnacle.backend.h2.log.StoreMutation;
import io.binnacle.mvcc.EntryTree;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.Lease;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Grants, renews and expires the store's leases. Their ids and TTLs are durable, but the remaining
/// times are not: after a restart, every lease has its full TTL again. Time is measured by the
/// monotonic clock, which corrections of the wall clock do not affect.
///
/// Thread-safe.
final class H2Leases implements Leases {
  private static final Logger LOG = LoggerFactory.getLogger(H2Leases.class);
  private static final Duration MIN_TTL = Duration.ofSeconds(1);
  private static final long POLL_MILLIS = 100;

  private final CommitWriter writer;
  private final ConcurrentSkipListMap<Long, ActiveLease> leases = new ConcurrentSkipListMap<>();
  private final CountDownLatch closed = new CountDownLatch(1);

  /// Used by the writer's thread alone.
  private long lastId;

  H2Leases(CommitWriter writer, SortedMap<Long, Long> stored, long lastId, EntryTree state) {
    this.writer = writer;
    this.lastId = lastId;
    stored.forEach(
        (id, ttlMillis) -> leases.put(id, new ActiveLease(id, Duration.ofMillis(ttlMillis))));
    state.visit(
        KeyRange.all(),
        entry -> {
          attach(entry);
          return true;
        });
  }

  /// One lease. Thread-safe except for its keys, which only the writer's thread uses.
  private static final class ActiveLease {
    private final long id;
    private final Duration ttl;
    private final Set<Bytes> keys = new HashSet<>();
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
    Thread.ofVirtual().name("h2-leases").start(this::expire);
  }

  void close() {
    closed.countDown();
  }

  @Override
  public Lease grant(Duration ttl) throws StorageException {
    Duration granted = ttl.compareTo(MIN_TTL) < 0 ? MIN_TTL : ttl;
    return writer.write(
        batch -> {
          long id = ++lastId;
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
    ActiveLease lease = find(id);
    if (!lease.renew()) {
      throw notFound(id);
    }
    return lease.toLease();
  }

  @Override
  public void revoke(long id) throws StorageException {
    boolean ended =
        writer.write(
            batch -> {
              ActiveLease lease = find(id);
              boolean marked = lease.markEnding();
              if (marked) {
                addEnd(lease, batch);
              }
              return marked;
            },
            Deadline.usual());
    if (!ended) {
      throw notFound(id);
    }
  }

  @Override
  public Lease timeToLive(long id) throws StorageException {
    writer.checkServing();
    return find(id).toLease();
  }

  @Override
  public List<Lease> list() throws StorageException {
    writer.checkServing();
    return leases.values().stream().map(ActiveLease::toLease).toList();
  }

  /// Returns the TTLs of the leases in milliseconds, by lease id.
  Map<Long, Long> ttls() {
    Map<Long, Long> times = new ConcurrentSkipListMap<>();
    leases.forEach((id, lease) -> times.put(id, lease.ttl.toMillis()));
    return times;
  }

  /// Checks that the lease of every put exists.
  void checkLeasesExist(List<Change> changes) throws StorageException {
    for (Change change : changes) {
      if (change instanceof Change.Put put
          && put.leaseId() != 0
          && !find(put.leaseId()).isAlive()) {
        throw notFound(put.leaseId());
      }
    }
  }

  /// Attaches changed keys to their new leases, and detaches them from their old ones. Called by
  /// the writer.
  void updateAttachedKeys(List<StoreRevision> revisions) {
    for (StoreRevision revision : revisions) {
      for (Event event : revision.events()) {
        event
            .previous()
            .map(previous -> leases.get(previous.leaseId()))
            .ifPresent(lease -> lease.keys.remove(event.key()));
        if (event instanceof Event.Put put) {
          attach(put.entry());
        }
      }
    }
  }

  private void attach(Entry entry) {
    Optional.ofNullable(leases.get(entry.leaseId()))
        .ifPresent(lease -> lease.keys.add(entry.key()));
  }

  /// Adds the end of a lease and the deletion of its keys to a batch.
  private void addEnd(ActiveLease lease, WriteBatch batch) {
    // Keys that this batch attached to the lease are not in `lease.keys` yet.
    Set<Bytes> candidates = new TreeSet<>(lease.keys);
    for (StoreRevision revision : batch.revisions()) {
      revision.events().forEach(event -> candidates.add(event.key()));
    }
    List<Change> deletions = new ArrayList<>();
    for (Bytes key : candidates) {
      if (batch.state().get(key).filter(entry -> entry.leaseId() == lease.id).isPresent()) {
        deletions.add(new Change.Delete(key));
      }
    }
    batch.apply(deletions);
    batch.add(new StoreMutation.LeaseEnded(lease.id), () -> leases.remove(lease.id));
    batch.reversals().add(lease::unmarkEnding);
  }

  private void expire() {
    try {
      while (!closed.await(POLL_MILLIS, TimeUnit.MILLISECONDS) && writer.stopCause().isEmpty()) {
        for (ActiveLease lease : leases.values()) {
          if (lease.remainingNanos() == 0) {
            expire(lease);
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void expire(ActiveLease lease) {
    try {
      writer.write(
          batch -> {
            boolean marked = lease.markEndingIfExpired();
            if (marked) {
              addEnd(lease, batch);
            }
            return marked;
          },
          Deadline.usual());
    } catch (StorageException e) {
      LOG.atDebug().setCause(e).log("failed to expire a lease; retrying");
    }
  }

  private ActiveLease find(long id) throws StorageException {
    ActiveLease lease = leases.get(id);
    if (lease == null) {
      throw notFound(id);
    }
    return lease;
  }

  private static StorageException notFound(long id) {
    return new StorageException(StorageException.Code.LEASE_NOT_FOUND, "there is no lease " + id);
  }
}
