package io.binnacle.mvcc.commit;

import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

/// A write that is queued for the [CommitWriter], and its result. Thread-safe.
final class PendingWrite<T> {

  /// The changes of the write.
  interface Changes<T> {
    /// Adds the changes to a batch, and returns the result for the caller. When this throws, it has
    /// added none.
    T addTo(WriteBatch batch) throws StorageException;
  }

  private enum State {
    WAITING,
    WRITING,
    GIVEN_UP
  }

  private final Changes<T> changes;
  private final CompletableFuture<T> future = new CompletableFuture<>();
  private final AtomicReference<State> state = new AtomicReference<>(State.WAITING);

  PendingWrite(Changes<T> changes) {
    this.changes = changes;
  }

  /// Adds the write to a batch, unless its caller has given up. Called by the writer.
  ///
  /// @return a task that returns the result to the caller, to be run once the batch is durable
  Runnable addTo(WriteBatch batch) {
    if (!state.compareAndSet(State.WAITING, State.WRITING)) {
      return () -> {};
    }
    try {
      T result = changes.addTo(batch);
      return () -> future.complete(result);
    } catch (StorageException e) {
      return () -> future.completeExceptionally(e);
    }
  }

  void refuse(StorageException cause) {
    future.completeExceptionally(cause);
  }

  T await(Deadline deadline) throws StorageException {
    try {
      return future.get(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof StorageException cause) {
        throw cause;
      }
      throw new IllegalStateException(e);
    } catch (TimeoutException e) {
      throw giveUp("the deadline passed", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw giveUp("the call was interrupted", e);
    }
  }

  private StorageException giveUp(String reason, Exception cause) {
    return state.compareAndSet(State.WAITING, State.GIVEN_UP)
        ? new StorageException(
            StorageException.Code.TIMEOUT, reason + " before the commit began", cause)
        : new StorageException(
            StorageException.Code.INDETERMINATE,
            reason + " while the commit was in progress",
            cause);
  }
}
