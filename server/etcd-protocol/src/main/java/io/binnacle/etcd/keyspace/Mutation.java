package io.binnacle.etcd.keyspace;

import io.binnacle.etcd.auth.AuthState;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.etcd.message.KeyRanges;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageLimits;
import io.binnacle.spi.value.Bytes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What a request wants to change, and which of the keys that it has read must still be the same
/// then. Confined to the request's thread.
public final class Mutation {
  /// The most keys that one commit changes or depends on, besides the state's key.
  static final int MAX_KEYS = StorageLimits.COMMIT_CHANGES - 1;

  /// Either a change of one key of the store, or the deletion of a range of the clients' keys.
  private sealed interface Step {}

  private record KeyChange(Change change) implements Step {}

  private record RangeDeletion(KeyRange range) implements Step {}

  private final View view;
  private final List<Step> steps = new ArrayList<>();
  private final Map<Bytes, Optional<Entry>> keysRead = new LinkedHashMap<>();
  private KeySpaceState state;
  private boolean dependsOnRange;

  Mutation(View view) {
    this.view = view;
    this.state = view.state();
  }

  /// Makes the changes depend on a key being as it was read.
  public void dependOn(Bytes key, Optional<Entry> read) {
    keysRead.put(key, read);
  }

  /// Makes the changes depend on nobody else writing any key. Only leases delete keys then, so the
  /// caller must still call [#dependOn] for those that have one.
  public void dependOnRange() {
    dependsOnRange = true;
  }

  public void put(Bytes key, Bytes value, Optional<LeaseRecord> lease) {
    steps.add(new KeyChange(StoreKeys.put(key, value, lease)));
  }

  /// Deletes keys, none of which this mutation puts.
  public void delete(KeyRange range) {
    steps.add(new RangeDeletion(range));
    dependsOnRange |= !KeyRanges.isSingle(range);
  }

  public void setState(KeySpaceState changed) {
    state = changed;
  }

  public void setAuth(AuthState auth) {
    steps.add(new KeyChange(new Change.Put(StoreKeys.AUTH, StateCodec.encode(auth), 0)));
    state = state.withNextAuthRevision();
  }

  /// Whether it changes nothing in its view. It then needs no commit if the view is current.
  boolean changesNothing() throws StorageException {
    for (Step step : steps) {
      if (!(step instanceof RangeDeletion(KeyRange range)) || view.keys().count(range) > 0) {
        return false;
      }
    }
    return state.equals(view.state());
  }

  /// Whether conditions on single keys cannot keep what it depends on from changing.
  boolean needsLock() {
    return dependsOnRange || keysRead.size() > MAX_KEYS || steps.size() > MAX_KEYS;
  }

  /// A commit, and the state after it.
  record Prepared(Commit commit, KeySpaceState state) {}

  /// Returns the commit, which also gives up the lock if the view has one.
  Prepared prepare(Deadline deadline) throws EtcdException, StorageException {
    KeySpaceState next = state.opened();
    Optional<List<Change>> changes = changesOfSingleKeys();
    List<Change> all = new ArrayList<>();
    if (changes.isPresent()) {
      all.addAll(changes.get());
    } else {
      List<KeyRange> deleted = new ArrayList<>();
      for (Step step : steps) {
        switch (step) {
          case KeyChange(Change change) -> all.add(change);
          case RangeDeletion(KeyRange range) -> deleted.add(range);
        }
      }
      if (all.size() > MAX_KEYS) {
        throw EtcdError.TOO_MANY_OPERATIONS.exception();
      }
      next = state.withDeletedRanges(KeyRanges.union(deleted));
    }
    if (!next.equals(view.state())) {
      all.add(new Change.Put(StoreKeys.STATE, StateCodec.encode(next), 0));
    }
    return new Prepared(new Commit(conditions(), all, deadline), next);
  }

  /// Returns a change for each key, in the order of the steps; empty if they are too many.
  private Optional<List<Change>> changesOfSingleKeys() throws StorageException {
    Map<Bytes, Change> changes = new LinkedHashMap<>();
    for (Step step : steps) {
      switch (step) {
        case KeyChange(Change change) -> changes.put(change.key(), change);
        case RangeDeletion(KeyRange range) -> {
          for (Bytes key : keysIn(range)) {
            changes.putIfAbsent(key, new Change.Delete(key));
          }
        }
      }
      if (changes.size() > MAX_KEYS) {
        return Optional.empty();
      }
    }
    return Optional.of(List.copyOf(changes.values()));
  }

  /// Returns the store's keys for a range, at most one more than a commit takes.
  private List<Bytes> keysIn(KeyRange range) throws StorageException {
    if (KeyRanges.isSingle(range)) {
      return List.of(StoreKeys.key(range.start()));
    }
    return view.keys().list(range, MAX_KEYS + 1, /* keysOnly= */ true).entries().stream()
        .map(entry -> StoreKeys.key(entry.key()))
        .toList();
  }

  private List<Condition> conditions() throws EtcdException {
    List<Condition> conditions = new ArrayList<>();
    conditions.add(new Condition(StoreKeys.STATE, view.stateRevision()));
    Set<Long> leases = new HashSet<>();
    keysRead.forEach(
        (key, read) -> {
          // Under the lock only leases change keys, and each deletes all of its keys at once.
          long lease = read.map(Entry::leaseId).orElse(0L);
          if (!view.state().locked() || (lease != 0 && leases.add(lease))) {
            conditions.add(
                new Condition(StoreKeys.key(key), read.map(Entry::modRevision).orElse(0L)));
          }
        });
    if (conditions.size() > StorageLimits.COMMIT_CHANGES) {
      throw EtcdError.TOO_MANY_OPERATIONS.exception();
    }
    return conditions;
  }
}
