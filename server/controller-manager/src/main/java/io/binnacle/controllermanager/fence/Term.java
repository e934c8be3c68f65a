package io.binnacle.controllermanager.fence;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageLimits;
import io.binnacle.spi.storage.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/// The time in which this server runs a group of controllers. It lasts while the group's [TermKey]
/// keeps its revision, and each commit of these controllers has that as a condition. Thread-safe.
public final class Term implements WriteFence {
  private final Condition unchangedKey;
  private final BooleanSupplier isLeader;
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  /// @param unchangedKey holds until another term begins
  /// @param isLeader whether this server leads the store, as far as it knows
  public Term(Condition unchangedKey, BooleanSupplier isLeader) {
    this.unchangedKey = unchangedKey;
    this.isLeader = isLeader;
  }

  /// Rejects all commits from now on.
  public void end() {
    ended.complete(true);
  }

  public boolean hasEnded() {
    return ended.isDone();
  }

  /// Calls an action when the term ends, on the thread that ends it.
  public void onEnd(Runnable action) {
    var _ = ended.thenRun(action);
  }

  @Override
  public CommitResult commit(Store store, Commit commit) throws StorageException {
    // A successor may not have written the key, so only this check notices it.
    if (hasEnded() || !isLeader.getAsBoolean()) {
      throw endAndReject();
    }
    if (commit.conditions().size() >= StorageLimits.COMMIT_CHANGES) {
      // No room for another condition, as for a Service with hundreds of node ports.
      requireUnchanged(store.read(unchangedKey.key(), ReadOptions.latest()).entry());
      return store.commit(commit);
    }
    List<Condition> conditions = new ArrayList<>(commit.conditions());
    conditions.add(unchangedKey);
    return switch (store.commit(new Commit(conditions, commit.changes(), commit.deadline()))) {
      case CommitResult.Committed committed -> committed;
      case CommitResult.Conflict(long revision, List<Optional<Entry>> current) -> {
        requireUnchanged(current.getLast());
        yield new CommitResult.Conflict(revision, current.subList(0, current.size() - 1));
      }
    };
  }

  private void requireUnchanged(Optional<Entry> current) {
    if (TermKey.revisionOf(current) != unchangedKey.expectedModRevision()) {
      throw endAndReject();
    }
  }

  private ApiException endAndReject() {
    end();
    return deposed();
  }

  static ApiException deposed() {
    return ApiErrors.unavailable(
        "the write of a controller was rejected: this server is no longer the leader",
        ApiErrors.NO_RETRY_AFTER);
  }
}
