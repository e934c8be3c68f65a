package io.binnacle.mvcc.memory;

import io.binnacle.mvcc.RecentLatencies;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.ChangeListener;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.ReadResult;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageLimits;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.storage.Subscription;
import io.binnacle.spi.storage.WatchOptions;
import io.binnacle.spi.value.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// The reads, commits and watches of a [MemoryBackend]. Thread-safe.
final class MemoryStore implements Store {
  private final MemoryState state;
  private final MemoryLeases leases;
  private final RecentLatencies commitLatencies;

  MemoryStore(MemoryState state, MemoryLeases leases, RecentLatencies commitLatencies) {
    this.state = state;
    this.leases = leases;
    this.commitLatencies = commitLatencies;
  }

  @Override
  public ReadResult read(Bytes key, ReadOptions options) throws StorageException {
    StoreRevision revision = requestedRevision(options);
    return new ReadResult(revision.number(), revision.state().get(key));
  }

  @Override
  public Page list(KeyRange range, ListOptions options) throws StorageException {
    return requestedRevision(options.read()).page(range, options);
  }

  @Override
  public long count(KeyRange range, ReadOptions options) throws StorageException {
    return requestedRevision(options).state().count(range);
  }

  @Override
  public long revision(Consistency consistency) throws StorageException {
    return state.newest().number();
  }

  @Override
  public Subscription watch(
      KeyRange range, long after, WatchOptions options, ChangeListener listener)
      throws StorageException {
    state.checkOpen();
    return state.timeline().subscribe(range, after, options, listener);
  }

  @Override
  public CommitResult commit(Commit commit) throws StorageException {
    StorageLimits.check(commit);
    long began = System.nanoTime();
    try {
      synchronized (state) {
        return checkAndApply(commit);
      }
    } finally {
      commitLatencies.add(System.nanoTime() - began);
    }
  }

  private CommitResult checkAndApply(Commit commit) throws StorageException {
    StoreRevision newest = state.newest();
    if (commit.deadline().passed()) {
      throw new StorageException(
          StorageException.Code.TIMEOUT, "the deadline passed before the commit began");
    }
    List<Optional<Entry>> current = new ArrayList<>(commit.conditions().size());
    boolean conditionsHold = true;
    for (Condition condition : commit.conditions()) {
      Optional<Entry> entry = newest.state().get(condition.key());
      current.add(entry);
      conditionsHold &= entry.map(Entry::modRevision).orElse(0L) == condition.expectedModRevision();
    }
    if (!conditionsHold) {
      return new CommitResult.Conflict(newest.number(), current);
    }
    leases.checkLeasesExist(commit.changes());
    state.quota().check(commit.changes());
    CommitResult.Committed result = state.apply(commit.changes());
    if (result.revision() > newest.number()) {
      leases.updateAttachedKeys(state.timeline().newest().events());
    }
    return result;
  }

  private StoreRevision requestedRevision(ReadOptions options) throws StorageException {
    OptionalLong requested = options.atRevision();
    return requested.isEmpty() ? state.newest() : state.at(requested.getAsLong());
  }
}
