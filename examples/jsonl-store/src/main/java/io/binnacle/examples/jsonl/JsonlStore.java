package io.binnacle.examples.jsonl;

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
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.StorageLimits;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.storage.Subscription;
import io.binnacle.spi.storage.WatchOptions;
import io.binnacle.spi.value.Bytes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.locks.ReentrantLock;

/// A store that keeps its state in memory, and writes every commit as a line of JSON to disk before
/// it acknowledges it.
///
/// Thread-safe: one lock guards the file, the history, the leases and the set of subscriptions.
/// After a failed write the content of the file is unknown, so the store stops.
final class JsonlStore implements StorageBackend, Store {
  /// Guards all state.
  final ReentrantLock lock = new ReentrantLock();

  final LineFile file;
  final History history = new History();

  private final JsonlLeases leases = new JsonlLeases(this);
  private final JsonlMaintenance maintenance = new JsonlMaintenance(this, leases);
  private final Set<JsonlSubscription> subscriptions = new HashSet<>();

  /// Why the store does not serve; empty while it does.
  private volatile String downReason = "the store is not started";

  JsonlStore(LineFile file) {
    this.file = file;
  }

  @Override
  public void start() throws StorageException {
    lock.lock();
    try {
      file.open(text -> replay(Line.of(text)));
      downReason = "";
      leases.start();
    } finally {
      lock.unlock();
    }
  }

  private void replay(Line line) {
    switch (line) {
      case Line.Commit commit ->
          leases.updateAttachedKeys(history.apply(commit.revision(), commit.changes()));
      case Line.Base base -> {
        history.startAt(base.revision());
        leases.restoreLastId(base.lastLease());
      }
      case Line.BaseEntry base -> {
        history.putEntry(base.entry());
        leases.updateAttachedKeys(List.of(new Event.Put(base.entry(), Optional.empty())));
      }
      case Line.Compaction compaction -> history.compact(compaction.revision());
      case Line.LeaseGrant grant -> leases.add(grant.id(), grant.ttl());
      case Line.LeaseEnd end -> leases.remove(end.id());
      case Line.Quota quota -> maintenance.restoreQuota(quota.bytes());
    }
  }

  @Override
  public void close() {
    stop("the store is closed");
  }

  private void stop(String reason) {
    List<JsonlSubscription> open;
    lock.lock();
    try {
      if (downReason.isEmpty()) {
        downReason = reason;
      }
      leases.stop();
      file.close();
      open = List.copyOf(subscriptions);
    } finally {
      lock.unlock();
    }
    open.forEach(subscription -> subscription.end(Optional.of(closedException())));
  }

  @Override
  public Store store() {
    return this;
  }

  @Override
  public Leases leases() {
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

  @Override
  public StorageHealth health() {
    return downReason.isEmpty() ? StorageHealth.serving() : StorageHealth.down(downReason);
  }

  @Override
  public Set<Capability> capabilities() {
    return Set.of(Capability.DURABLE);
  }

  @Override
  public ReadResult read(Bytes key, ReadOptions options) throws StorageException {
    lock.lock();
    try {
      long at = requestedRevision(options.atRevision());
      return new ReadResult(at, Optional.ofNullable(history.stateAt(at).get(key)));
    } finally {
      lock.unlock();
    }
  }

  @Override
  public Page list(KeyRange range, ListOptions options) throws StorageException {
    lock.lock();
    try {
      long at = requestedRevision(options.read().atRevision());
      List<Entry> entries = new ArrayList<>();
      Optional<Bytes> next = Optional.empty();
      long remaining = 0;
      for (Entry entry : entriesIn(history.stateAt(at), range).values()) {
        if (options.limit() == 0 || entries.size() < options.limit()) {
          entries.add(options.keysOnly() ? withoutValue(entry) : entry);
        } else {
          next = next.or(() -> Optional.of(entry.key()));
          remaining++;
        }
      }
      return new Page(at, entries, next, remaining);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public long count(KeyRange range, ReadOptions options) throws StorageException {
    lock.lock();
    try {
      return entriesIn(history.stateAt(requestedRevision(options.atRevision())), range).size();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public long revision(Consistency consistency) throws StorageException {
    lock.lock();
    try {
      checkServing();
      return history.revision();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public CommitResult commit(Commit commit) throws StorageException {
    StorageLimits.check(commit);
    lock.lock();
    try {
      checkServing();
      if (commit.deadline().passed()) {
        throw new StorageException(Code.TIMEOUT, "the deadline passed before the commit began");
      }
      List<Optional<Entry>> current = new ArrayList<>();
      boolean allHold = true;
      for (Condition condition : commit.conditions()) {
        Optional<Entry> entry = history.get(condition.key());
        current.add(entry);
        allHold &= entry.map(Entry::modRevision).orElse(0L) == condition.expectedModRevision();
      }
      if (!allHold) {
        return new CommitResult.Conflict(history.revision(), current);
      }
      leases.checkLeasesExist(commit.changes());
      maintenance.checkQuota(commit.changes());
      long began = System.nanoTime();
      CommitResult result = apply(commit.changes());
      maintenance.recordCommitTime(System.nanoTime() - began);
      return result;
    } finally {
      lock.unlock();
    }
  }

  /// Writes and applies changes after their conditions have been checked. The caller holds the
  /// lock.
  CommitResult apply(List<Change> changes) throws StorageException {
    List<Optional<Entry>> previous = history.currentEntries(changes);
    if (!history.hasEffect(changes)) {
      return new CommitResult.Committed(history.revision(), previous);
    }
    long next = history.revision() + 1;
    write(new Line.Commit(next, changes));
    List<Event> events = history.apply(next, changes);
    leases.updateAttachedKeys(events);
    for (JsonlSubscription subscription : List.copyOf(subscriptions)) {
      subscription.offer(next, events);
    }
    return new CommitResult.Committed(next, previous);
  }

  /// Appends a line to the file. The caller holds the lock.
  void write(Line line) throws StorageException {
    try {
      file.append(line.text());
    } catch (StorageException e) {
      stop(String.valueOf(e.getMessage()));
      throw e;
    }
  }

  @Override
  public Subscription watch(
      KeyRange range, long after, WatchOptions options, ChangeListener listener)
      throws StorageException {
    lock.lock();
    try {
      checkServing();
      long from = after == 0 ? history.compactedRevision() : after;
      if (from < history.compactedRevision()) {
        throw compactedException(from);
      }
      JsonlSubscription subscription =
          new JsonlSubscription(range, from, history.revision(), options, listener, this::forget);
      history.commitsAfter(from).forEach(subscription::addBacklog);
      subscriptions.add(subscription);
      subscription.start();
      return subscription;
    } finally {
      lock.unlock();
    }
  }

  private void forget(JsonlSubscription subscription) {
    lock.lock();
    try {
      subscriptions.remove(subscription);
    } finally {
      lock.unlock();
    }
  }

  /// The requested revision, or the newest. The caller holds the lock.
  long requestedRevision(OptionalLong requested) throws StorageException {
    checkServing();
    long revision = requested.orElse(history.revision());
    if (revision > history.revision()) {
      throw new StorageException(
          Code.FUTURE_REVISION,
          "revision " + revision + " is not there yet; the newest is " + history.revision(),
          history.revision());
    }
    if (revision < history.compactedRevision()) {
      throw compactedException(revision);
    }
    return revision;
  }

  void checkServing() throws StorageException {
    if (!downReason.isEmpty()) {
      throw closedException();
    }
  }

  private StorageException closedException() {
    return new StorageException(Code.CLOSED, downReason);
  }

  private StorageException compactedException(long revision) {
    return new StorageException(
        Code.COMPACTED,
        "revision " + revision + " is compacted; the oldest is " + history.compactedRevision(),
        history.compactedRevision());
  }

  private static SortedMap<Bytes, Entry> entriesIn(SortedMap<Bytes, Entry> state, KeyRange range) {
    if (range.isEmpty()) {
      return state.headMap(Bytes.empty());
    }
    return range.end().isPresent()
        ? state.subMap(range.start(), range.end().get())
        : state.tailMap(range.start());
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
}
