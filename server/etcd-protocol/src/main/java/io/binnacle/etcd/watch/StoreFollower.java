package io.binnacle.etcd.watch;

import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.ChangeListener;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.storage.Subscription;
import io.binnacle.spi.storage.WatchOptions;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/// Gives the store's changes to a consumer for as long as it wants them, while the caller waits.
final class StoreFollower implements ChangeListener {
  private static final WatchOptions OPTIONS =
      new WatchOptions(/* previous= */ true, Duration.ofSeconds(1), 1 << 16);

  /// Called by one thread at a time.
  @FunctionalInterface
  interface BatchConsumer {
    /// @return whether it wants more
    boolean accept(ChangeBatch batch) throws StorageException;
  }

  private final BatchConsumer consumer;
  private final CompletableFuture<Optional<StorageException>> end = new CompletableFuture<>();
  private boolean abandoned;

  private StoreFollower(BatchConsumer consumer) {
    this.consumer = consumer;
  }

  /// Returns when the consumer wants no more. However it ends, the consumer is not called again.
  /// The first batch that comes after all that the store has now does not wait for a change.
  static void follow(Store store, KeyRange range, long after, BatchConsumer consumer)
      throws StorageException, InterruptedException {
    StoreFollower follower = new StoreFollower(consumer);
    try (Subscription subscription = store.watch(range, after, OPTIONS, follower)) {
      subscription.requestProgress();
      Optional<StorageException> failure = follower.end.get();
      if (failure.isPresent()) {
        throw failure.get();
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    } finally {
      follower.abandon();
    }
  }

  private synchronized void abandon() {
    abandoned = true;
  }

  @Override
  public synchronized void changed(ChangeBatch batch) {
    try {
      if (!abandoned && !end.isDone() && !consumer.accept(batch)) {
        end.complete(Optional.empty());
      }
    } catch (StorageException e) {
      end.complete(Optional.of(e));
    } catch (RuntimeException e) {
      end.completeExceptionally(e);
    }
  }

  @Override
  public void ended(Optional<StorageException> cause) {
    end.complete(cause);
  }
}
