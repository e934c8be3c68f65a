package io.binnacle.tck.storage;

import io.binnacle.spi.Ticker;
import io.binnacle.spi.TimedWork;
import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.ChangeListener;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.ReadResult;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.StorageLimits;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.storage.Subscription;
import io.binnacle.spi.storage.WatchOptions;
import io.binnacle.spi.value.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/// The reference implementation of a storage backend, in memory: the versions of each key, and the
/// changes of each revision.
///
/// Thread-safe: readers and writers take one lock. Fulfills the whole contract, except that it
/// keeps nothing across a crash and has no snapshots.
public final class ReferenceStore implements StorageBackend, Store {
  private static final long FIRST_REVISION = 1;

  private final Duration compactionInterval;
  private final NavigableMap<Long, ReferenceRevision> revisions = new TreeMap<>();
  private final Set<ReferenceSubscription> subscriptions = new HashSet<>();
  private final ReferenceLeases leases;
  private final ReferenceMaintenance maintenance;

  /// Guards the versions, the revisions, the leases and the set of subscriptions.
  final ReentrantLock lock = new ReentrantLock();

  private ReferenceVersions versions = new ReferenceVersions();
  private volatile long newest = FIRST_REVISION;
  private volatile long compactedRevision;
  private volatile boolean serving;

  /// Creates an empty store.
  ///
  /// @param nanoTime the monotonic clock by which leases expire
  /// @param compactionInterval the age at which history is compacted; zero to keep all of it
  public ReferenceStore(LongSupplier nanoTime, Duration compactionInterval) {
    this.compactionInterval = compactionInterval;
    this.leases = new ReferenceLeases(this, nanoTime);
    this.maintenance = new ReferenceMaintenance(this, compactionInterval);
  }

  @Override
  public Optional<StorageBackend> fork(Ticker ticker) {
    lock.lock();
    try {
      ReferenceStore fork = copy(ticker::nanoTime, compactionInterval, newest, newest);
      // The registration is never ended, since the clock is not used after the server has stopped.
      ticker.register(fork.leases);
      return Optional.of(fork);
    } finally {
      lock.unlock();
    }
  }

  /// Returns a new store with the data of this one, as after a crash. To simulate a faulty store,
  /// it lacks the `lostRevisions` newest revisions.
  ReferenceStore successor(LongSupplier nanoTime, int lostRevisions) {
    lock.lock();
    try {
      return copy(nanoTime, Duration.ZERO, compactedRevision, newest - lostRevisions);
    } finally {
      lock.unlock();
    }
  }

  /// Returns a new store with the revisions from `first` to `last`. The caller holds the lock.
  private ReferenceStore copy(LongSupplier nanoTime, Duration interval, long first, long last) {
    ReferenceStore copy = new ReferenceStore(nanoTime, interval);
    copy.versions = versions.between(first, last);
    copy.revisions.putAll(revisions.subMap(first, false, last, true));
    copy.compactedRevision = first;
    copy.newest = last;
    copy.leases.copyFrom(leases);
    copy.maintenance.copyFrom(maintenance);
    return copy;
  }

  /// Fills a store that is not started, for a test in which it stands in for a durable one.
  void load(long revision, SortedMap<Long, Long> leaseMillis, List<Entry> entries) {
    entries.forEach(entry -> versions.put(entry.key(), revision, Optional.of(entry)));
    newest = revision;
    compactedRevision = revision;
    leases.load(leaseMillis, entries);
    maintenance.updateSize(
        entries.stream().<Event>map(entry -> new Event.Put(entry, Optional.empty())).toList());
  }

  @Override
  public void start() {
    serving = true;
    leases.start();
    maintenance.start();
  }

  @Override
  public void close() {
    List<ReferenceSubscription> open;
    lock.lock();
    try {
      serving = false;
      leases.stop();
      open = List.copyOf(subscriptions);
    } finally {
      lock.unlock();
    }
    maintenance.stop();
    open.forEach(subscription -> subscription.end(closedException()));
  }

  @Override
  public Store store() {
    return this;
  }

  @Override
  public Leases leases() {
    return leases;
  }

  /// Returns the work that deletes expired leases, for a clock that tests advance.
  public TimedWork leaseExpiry() {
    return leases;
  }

  @Override
  public Maintenance maintenance() {
    return maintenance;
  }

  @Override
  public Optional<Membership> membership() {
    return Optional.empty();
  }

  /// Callers commit on their own threads.
  @Override
  public void awaitProgress() {}

  /// There is no other server that could lead.
  @Override
  public void setStalled(boolean isStalled) {}

  @Override
  public StorageHealth health() {
    return serving ? StorageHealth.serving() : StorageHealth.down("the store is closed");
  }

  @Override
  public Set<Capability> capabilities() {
    return Set.of();
  }

  @Override
  public ReadResult read(Bytes key, ReadOptions options) throws StorageException {
    lock.lock();
    try {
      long revision = revisionAt(options.atRevision());
      return new ReadResult(revision, versions.get(key, revision));
    } finally {
      lock.unlock();
    }
  }

  @Override
  public Page list(KeyRange range, ListOptions options) throws StorageException {
    Page all = entries(range, options.read().atRevision());
    int total = all.entries().size();
    int size = options.limit() == 0 ? total : Math.min(options.limit(), total);
    List<Entry> entries =
        all.entries().stream()
            .limit(size)
            .map(entry -> options.keysOnly() ? withoutValue(entry) : entry)
            .toList();
    Optional<Bytes> next =
        size < total ? Optional.of(all.entries().get(size).key()) : Optional.empty();
    return new Page(all.revision(), entries, next, total - size);
  }

  @Override
  public long count(KeyRange range, ReadOptions options) throws StorageException {
    return entries(range, options.atRevision()).entries().size();
  }

  /// Returns all entries of a range as one page.
  Page entries(KeyRange range, OptionalLong atRevision) throws StorageException {
    lock.lock();
    try {
      long revision = revisionAt(atRevision);
      return new Page(revision, versions.list(range, revision), Optional.empty(), 0);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public long revision(Consistency consistency) throws StorageException {
    checkServing();
    return newest;
  }

  @Override
  public CommitResult commit(Commit commit) throws StorageException {
    StorageLimits.check(commit);
    long began = System.nanoTime();
    lock.lock();
    try {
      checkServing();
      if (commit.deadline().passed()) {
        throw new StorageException(
            StorageException.Code.TIMEOUT, "the deadline passed before the commit began");
      }
      List<Optional<Entry>> current = new ArrayList<>(commit.conditions().size());
      boolean conditionsHold = true;
      for (Condition condition : commit.conditions()) {
        Optional<Entry> entry = versions.get(condition.key(), newest);
        current.add(entry);
        conditionsHold &=
            entry.map(Entry::modRevision).orElse(0L) == condition.expectedModRevision();
      }
      if (!conditionsHold) {
        return new CommitResult.Conflict(newest, current);
      }
      leases.checkLeasesExist(commit.changes());
      maintenance.checkQuota(commit.changes());
      return apply(commit.changes());
    } finally {
      lock.unlock();
      maintenance.recordCommitTime(System.nanoTime() - began);
    }
  }

  @Override
  public Subscription watch(
      KeyRange range, long after, WatchOptions options, ChangeListener listener)
      throws StorageException {
    lock.lock();
    try {
      checkServing();
      long from = after == 0 ? compactedRevision : after;
      if (from < compactedRevision) {
        throw compactedException(from);
      }
      ReferenceSubscription subscription =
          new ReferenceSubscription(range, from, newest, options, listener, this::forget);
      subscriptions.add(subscription);
      subscription.start(List.copyOf(revisions.tailMap(from, false).values()));
      return subscription;
    } finally {
      lock.unlock();
    }
  }

  /// Applies changes whose conditions hold. The caller holds the lock.
  CommitResult.Committed apply(List<? extends Change> changes) {
    long number = newest + 1;
    List<Optional<Entry>> previous = new ArrayList<>(changes.size());
    List<Event> events = new ArrayList<>(changes.size());
    for (Change change : changes) {
      Optional<Entry> before = versions.get(change.key(), number);
      previous.add(before);
      switch (change) {
        case Change.Put put -> {
          Entry entry =
              new Entry(
                  put.key(),
                  put.value(),
                  before.map(Entry::createRevision).orElse(number),
                  number,
                  before.map(Entry::version).orElse(0L) + 1,
                  put.leaseId());
          versions.put(put.key(), number, Optional.of(entry));
          events.add(new Event.Put(entry, before));
        }
        case Change.Delete delete -> {
          if (before.isPresent()) {
            versions.put(delete.key(), number, Optional.empty());
            events.add(new Event.Deleted(delete.key(), before));
          }
        }
      }
    }
    if (events.isEmpty()) {
      return new CommitResult.Committed(newest, previous);
    }
    ReferenceRevision revision = new ReferenceRevision(number, List.copyOf(events));
    leases.updateAttachedKeys(events);
    maintenance.updateSize(events);
    revisions.put(number, revision);
    newest = number;
    // A subscription whose queue overflows is removed from the set during this loop.
    for (ReferenceSubscription subscription : List.copyOf(subscriptions)) {
      subscription.offer(revision);
    }
    return new CommitResult.Committed(number, previous);
  }

  /// Drops the history below a revision.
  void compact(long revision) throws StorageException {
    lock.lock();
    try {
      checkServing();
      if (revision > newest) {
        throw futureException(revision);
      }
      if (revision > compactedRevision) {
        compactedRevision = revision;
        revisions.headMap(revision, true).clear();
        versions = versions.between(revision, newest);
      }
    } finally {
      lock.unlock();
    }
  }

  long compactedRevision() {
    return compactedRevision;
  }

  long newest() {
    return newest;
  }

  /// Returns the requested revision, or the newest if none was requested.
  private long revisionAt(OptionalLong requested) throws StorageException {
    checkServing();
    if (requested.isEmpty()) {
      return newest;
    }
    long number = requested.getAsLong();
    if (number > newest) {
      throw futureException(number);
    }
    if (number < Math.max(compactedRevision, FIRST_REVISION)) {
      throw compactedException(number);
    }
    return number;
  }

  void checkServing() throws StorageException {
    if (!serving) {
      throw closedException();
    }
  }

  private void forget(ReferenceSubscription subscription) {
    lock.lock();
    try {
      subscriptions.remove(subscription);
    } finally {
      lock.unlock();
    }
  }

  private static Entry withoutValue(Entry entry) {
    return new Entry(
        entry.key(),
        Bytes.empty(),
        entry.createRevision(),
        entry.modRevision(),
        entry.version(),
        entry.leaseId());
  }

  private StorageException compactedException(long revision) {
    return new StorageException(
        StorageException.Code.COMPACTED,
        "revision " + revision + " is compacted; the oldest is " + compactedRevision,
        compactedRevision);
  }

  private StorageException futureException(long revision) {
    return new StorageException(
        StorageException.Code.FUTURE_REVISION,
        "revision " + revision + " does not exist yet; the newest is " + newest,
        newest);
  }

  private static StorageException closedException() {
    return new StorageException(StorageException.Code.CLOSED, "the store is closed");
  }
}
