package io.binnacle.etcd.keyspace;

import com.google.common.collect.Lists;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageLimits;
import io.binnacle.spi.storage.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Removes from the store the keys that the state of the key space names as deleted. Several
/// members may do it at once: each commit has the condition that the state is still the same.
final class DeletedRangeSweep {
  private static final int COMMITS_AT_ONCE = 16;
  private static final int PAGE_KEYS = COMMITS_AT_ONCE * StorageLimits.COMMIT_CHANGES;

  private final Store store;
  private final List<Condition> sameState;

  /// @param stateRevision the mod revision of the state that names the ranges
  DeletedRangeSweep(Store store, long stateRevision) {
    this.store = store;
    this.sameState = List.of(new Condition(StoreKeys.STATE, stateRevision));
  }

  /// @return false if the state has changed, so that nothing is left to do
  boolean run(List<KeyRange> deletedRanges) throws StorageException {
    for (KeyRange deleted : deletedRanges) {
      RangePager pager = new RangePager(store, StoreKeys.range(deleted));
      while (pager.hasNext()) {
        if (!delete(
            pager.next(new ListOptions(ReadOptions.latest(), PAGE_KEYS, /* keysOnly= */ true)))) {
          return false;
        }
      }
    }
    return true;
  }

  private boolean delete(List<Entry> entries) throws StorageException {
    List<Callable<CommitResult>> commits = new ArrayList<>();
    for (List<Entry> part : Lists.partition(entries, StorageLimits.COMMIT_CHANGES)) {
      List<Change> changes =
          part.stream().<Change>map(entry -> new Change.Delete(entry.key())).toList();
      commits.add(() -> store.commit(new Commit(sameState, changes, Deadline.usual())));
    }
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<CommitResult> result : threads.invokeAll(commits)) {
        if (result.get() instanceof CommitResult.Conflict) {
          return false;
        }
      }
      return true;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof StorageException failure) {
        throw failure;
      }
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StorageException(StorageException.Code.CLOSED, "interrupted", e);
    }
  }
}
