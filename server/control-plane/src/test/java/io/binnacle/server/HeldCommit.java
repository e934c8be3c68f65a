package io.binnacle.server;

import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Stops one commit just before the store, as if its server was paused there. Thread-safe.
final class HeldCommit {
  private static final long TIMEOUT_SECONDS = 60;

  private final String keyPrefix;
  private final CompletableFuture<Boolean> arrived = new CompletableFuture<>();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private final CompletableFuture<CommitResult> result = new CompletableFuture<>();

  /// @param keyPrefix selects the first commit that changes such a key
  HeldCommit(String keyPrefix) {
    this.keyPrefix = keyPrefix;
  }

  CommitResult commit(Store store, Commit commit) throws StorageException {
    boolean matches =
        commit.changes().stream().anyMatch(change -> change.key().utf8().startsWith(keyPrefix));
    if (!matches || !arrived.complete(true)) {
      return store.commit(commit);
    }
    released.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    CommitResult outcome = store.commit(commit);
    result.complete(outcome);
    return outcome;
  }

  void awaitArrival() throws Exception {
    arrived.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  /// Lets the commit continue, and returns its result.
  CommitResult release() throws Exception {
    released.complete(true);
    return result.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }
}
