package io.binnacle.backend.raft.machine;

import io.binnacle.mvcc.EntryTree;
import io.binnacle.mvcc.LeaseTable;
import io.binnacle.mvcc.LiveDataQuota;
import io.binnacle.mvcc.RevisionTimeline;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// The store's deterministic state machine: the same operations in the same order result in the
/// same state on every member.
///
/// It uses no clock and no randomness; where it keeps values makes no difference. Only one thread
/// may call `apply`; other threads may read the timeline, the leases and the quota meanwhile.
public final class StoreStateMachine {
  private static final long FIRST_REVISION = 1;

  private final RevisionTimeline timeline;

  /// The TTLs in milliseconds. The leader decides when a lease expires.
  private final LeaseTable<Long> leases;

  private final LiveDataQuota storageQuota;
  private final AppliedOperations appliedOperations;
  private final UnaryOperator<Bytes> offload;
  private volatile MemberRegistry registry;

  /// The entries of a backup that is being restored, until its last part is applied. Snapshots do
  /// not contain them, see [#isRestoring]. After a restart, the restore begins again.
  private EntryTree restoredEntries = EntryTree.empty();

  /// Returns the state of an empty store.
  public static StoreState emptyState() {
    long compactedRevision = 0;
    long lastLeaseId = 0;
    long quota = 0;
    return new StoreState(
        List.of(new StoreRevision(FIRST_REVISION, EntryTree.empty(), List.of())),
        compactedRevision,
        new TreeMap<>(),
        lastLeaseId,
        quota,
        MemberRegistry.EMPTY,
        List.of());
  }

  /// Creates a state machine that keeps all values in the heap.
  public StoreStateMachine(StoreState state) {
    this(state, UnaryOperator.identity());
  }

  /// @param offload returns the form in which a new value is kept; those of the state stay as they
  ///   are
  public StoreStateMachine(StoreState state, UnaryOperator<Bytes> offload) {
    this.offload = offload;
    this.timeline = new RevisionTimeline(state.revisions(), state.compactedRevision());
    this.storageQuota = new LiveDataQuota(state.newest().state(), state.quota());
    this.leases = new LeaseTable<>(state.leaseTtls(), state.lastLeaseId(), state.newest().state());
    this.appliedOperations = new AppliedOperations(state.appliedOperations());
    this.registry = state.registry();
  }

  public RevisionTimeline timeline() {
    return timeline;
  }

  public LiveDataQuota storageQuota() {
    return storageQuota;
  }

  public MemberRegistry registry() {
    return registry;
  }

  /// Returns the size of the keys and values that a snapshot would contain, with the history.
  public long snapshotDataBytes() {
    return storageQuota.used() + timeline.replacedBytes();
  }

  /// Returns a copy of the leases' TTLs in milliseconds, by lease id.
  public SortedMap<Long, Long> leaseTtls() {
    return new TreeMap<>(leases.all());
  }

  /// Returns the TTL of a lease in milliseconds.
  public Optional<Long> leaseTtl(long id) {
    return Optional.ofNullable(leases.all().get(id));
  }

  /// Returns whether no key was ever written, so that a backup can be restored.
  public boolean isUnwritten() {
    return timeline.newest().number() == FIRST_REVISION;
  }

  /// Returns whether some parts of a backup are applied, but not the last one. No snapshot may be
  /// made then: it would lack those parts, and a start from it would apply only the others. Called
  /// by the thread that applies the log, or while that thread waits.
  public boolean isRestoring() {
    return restoredEntries.size() > 0;
  }

  /// Returns the whole state for a snapshot. Called by the thread that applies the log.
  public StoreState currentState() {
    return new StoreState(
        timeline.revisions(),
        timeline.compactedRevision(),
        Collections.unmodifiableSortedMap(leaseTtls()),
        leases.lastId(),
        storageQuota.limit(),
        registry,
        appliedOperations.ids());
  }

  /// Applies operations in order and publishes the new revisions.
  ///
  /// @param term the term of the log entry that contains them
  /// @return the outcome of each
  public List<Outcome> apply(long term, List<Operation> operations) {
    List<Outcome> outcomes = new ArrayList<>(operations.size());
    List<StoreRevision> newRevisions = new ArrayList<>();
    for (Operation operation : operations) {
      outcomes.add(
          appliedOperations.add(operation.id())
              ? apply(term, operation, newRevisions)
              : new Outcome.AlreadyApplied());
    }
    timeline.publish(newRevisions);
    return outcomes;
  }

  private Outcome apply(long term, Operation operation, List<StoreRevision> newRevisions) {
    try {
      return switch (operation) {
        case Operation.Write write -> write(write, newRevisions);
        case Operation.GrantLease grant -> {
          long id = leases.nextId();
          leases.put(id, grant.ttlMillis());
          yield new Outcome.LeaseGranted(id);
        }
        case Operation.RevokeLease revoke -> endLease(revoke.leaseId(), newRevisions);
        case Operation.ExpireLease expire -> {
          if (expire.term() != term) {
            throw new StorageException(
                StorageException.Code.NO_LEADER,
                "the leader changed before the lease could be expired");
          }
          yield endLease(expire.leaseId(), newRevisions);
        }
        case Operation.PutMember put -> {
          registry = registry.with(put.memberId(), put.member());
          yield new Outcome.Done();
        }
        case Operation.RemoveMember removal -> {
          registry = registry.without(removal.memberId());
          yield new Outcome.Done();
        }
        case Operation.Compact compact -> compact(compact, newRevisions);
        case Operation.RestorePart part -> restore(part, newRevisions);
        case Operation.SetQuota quota -> {
          storageQuota.setLimit(quota.bytes());
          yield new Outcome.Done();
        }
      };
    } catch (StorageException e) {
      return new Outcome.Refused(e.reason(), String.valueOf(e.getMessage()), e.revision());
    }
  }

  private Outcome write(Operation.Write write, List<StoreRevision> newRevisions)
      throws StorageException {
    Optional<CommitResult.Conflict> conflict = newest(newRevisions).conflict(write.conditions());
    if (conflict.isPresent()) {
      return new Outcome.WriteResult(conflict.get());
    }
    leases.checkLeases(write.changes(), _ -> true);
    storageQuota.check(write.changes());
    return new Outcome.WriteResult(change(write.changes(), newRevisions));
  }

  private Outcome endLease(long leaseId, List<StoreRevision> newRevisions) throws StorageException {
    leases.find(leaseId);
    change(leases.keys(leaseId).stream().<Change>map(Change.Delete::new).toList(), newRevisions);
    leases.remove(leaseId);
    return new Outcome.Done();
  }

  private Outcome compact(Operation.Compact compact, List<StoreRevision> newRevisions)
      throws StorageException {
    if (compact.revision() > newest(newRevisions).number()) {
      timeline.checkReadable(compact.revision()); // Fails: there is no such revision yet.
    }
    // The revision to compact to must be published before the older ones are removed.
    timeline.publish(List.copyOf(newRevisions));
    newRevisions.clear();
    timeline.compactTo(compact.revision());
    return new Outcome.Done();
  }

  private Outcome restore(Operation.RestorePart part, List<StoreRevision> newRevisions)
      throws StorageException {
    if (newest(newRevisions).number() != FIRST_REVISION) {
      throw new StorageException(
          StorageException.Code.UNSUPPORTED, "a backup can only be restored into an empty store");
    }
    EntryTree state = part.first() ? EntryTree.empty() : restoredEntries;
    for (Entry entry : part.entries()) {
      state = state.with(entry.withValue(offload.apply(entry.value())));
    }
    restoredEntries = state;
    if (part.end().isPresent()) {
      Operation.RestoreEnd end = part.end().get();
      StoreRevision revision = new StoreRevision(end.revision(), state, List.of());
      leases.replace(end.leases(), state);
      storageQuota.addEntries(state);
      timeline.publish(List.of(revision));
      timeline.compactTo(end.revision());
      restoredEntries = EntryTree.empty();
    }
    return new Outcome.Done();
  }

  /// Applies the changes as a new revision, and adds it to `newRevisions`.
  private CommitResult.Committed change(List<Change> changes, List<StoreRevision> newRevisions) {
    StoreRevision.Applied applied = newest(newRevisions).apply(changes, offload);
    if (applied.revision().isPresent()) {
      StoreRevision revision = applied.revision().get();
      newRevisions.add(revision);
      leases.updateAttachedKeys(revision);
      storageQuota.addChanges(List.of(revision));
    }
    return applied.result();
  }

  private StoreRevision newest(List<StoreRevision> newRevisions) {
    return newRevisions.isEmpty() ? timeline.newest() : newRevisions.getLast();
  }
}
