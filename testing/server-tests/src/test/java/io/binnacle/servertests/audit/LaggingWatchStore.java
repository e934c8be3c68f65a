package io.binnacle.servertests.audit;

import io.binnacle.apimachinery.storage.DelegatingStore;
import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.ChangeListener;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.storage.Subscription;
import io.binnacle.spi.storage.WatchOptions;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A store whose watches can fall behind. They then get no change until a reader waits for one,
/// which the watch cache signals by requesting progress. Thread-safe.
final class LaggingWatchStore implements DelegatingStore {
  private final Store delegate;
  private volatile CompletableFuture<Boolean> awaited = CompletableFuture.completedFuture(true);
  private volatile boolean isStalled;

  LaggingWatchStore(Store delegate) {
    this.delegate = delegate;
  }

  @Override
  public Store delegate() {
    return delegate;
  }

  @Override
  public CommitResult commit(Commit commit) throws StorageException {
    return delegate.commit(commit);
  }

  void fallBehind() {
    catchUp();
    awaited = new CompletableFuture<>();
  }

  /// Falls behind until [#catchUp], even if a reader waits.
  void stall() {
    fallBehind();
    isStalled = true;
  }

  void catchUp() {
    isStalled = false;
    awaited.complete(true);
  }

  @Override
  public Subscription watch(
      KeyRange range, long after, WatchOptions options, ChangeListener listener)
      throws StorageException {
    Subscription subscription = delegate.watch(range, after, options, lagging(listener));
    return new Subscription() {
      @Override
      public void requestProgress() {
        if (!isStalled) {
          catchUp();
        }
        subscription.requestProgress();
      }

      @Override
      public void close() {
        catchUp();
        subscription.close();
      }
    };
  }

  private ChangeListener lagging(ChangeListener listener) {
    return new ChangeListener() {
      @Override
      public void changed(ChangeBatch batch) {
        awaited.join();
        listener.changed(batch);
      }

      @Override
      public void ended(Optional<StorageException> cause) {
        listener.ended(cause);
      }
    };
  }
}
