package io.binnacle.mvcc.commit;

import io.binnacle.mvcc.RevisionTimeline;
import io.binnacle.mvcc.StoreErrors;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.threads.Uninterruptibly;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Writes all changes of the store, on one thread.
///
/// The thread takes all waiting writes, applies them one after the other to a [batch][WriteBatch],
/// appends the batch to the [CommitLog], publishes the new revisions, and returns the results.
/// Writes that arrive meanwhile form the next batch. Thread-safe.
final class CommitWriter {

  private static final int MAX_BATCH_WRITES = 256;

  private final CommitLog log;
  private final RevisionTimeline timeline;

  private final StoreRevision.Offload offload;
  private final BiConsumer<String, Throwable> whenFailed;

  private final LinkedBlockingQueue<PendingWrite<?>> waiting = new LinkedBlockingQueue<>();

  /// A write without changes that wakes the thread, so that it ends.
  private final PendingWrite<Boolean> wakeUp = new PendingWrite<>(batch -> true);

  private final Thread thread;

  private volatile Optional<StorageException> stopCause = Optional.empty();
  private volatile Consumer<List<StoreRevision>> whenDurable = revisions -> {};

  CommitWriter(
      CommitLog log,
      RevisionTimeline timeline,
      StoreRevision.Offload offload,
      BiConsumer<String, Throwable> whenFailed) {
    this.log = log;
    this.timeline = timeline;
    this.offload = offload;
    this.whenFailed = whenFailed;
    // A dedicated platform thread that is never interrupted, because an interrupt would close the
    // log's files.
    this.thread = Thread.ofPlatform().daemon().name("store-writer").unstarted(this::run);
  }

  /// Sets a listener for durable revisions. It is called on the writer's thread, before the
  /// revisions are visible. Must be set before the start.
  void whenDurable(Consumer<List<StoreRevision>> listener) {
    whenDurable = listener;
  }

  void start() {
    thread.start();
  }

  /// Adds changes to the next batch, and waits until the batch is durable.
  ///
  /// @return the result of `changes`
  <T> T write(PendingWrite.Changes<T> changes, Deadline deadline) throws StorageException {
    StoreErrors.checkDeadline(deadline);
    checkServing();
    PendingWrite<T> write = new PendingWrite<>(changes);
    waiting.add(write);
    if (stopCause.isPresent()) {
      // The thread may have ended before it saw this write.
      refuseWaiting();
    }
    return write.await(deadline);
  }

  /// Throws the reason if the writer has stopped.
  void checkServing() throws StorageException {
    Optional<StorageException> cause = stopCause;
    if (cause.isPresent()) {
      throw new StorageException(
          StorageException.Code.CLOSED, String.valueOf(cause.get().getMessage()), cause.get());
    }
  }

  Optional<StorageException> stopCause() {
    return stopCause;
  }

  /// Finishes the current batch, refuses the rest, and returns when the thread has ended.
  void close() {
    if (stopCause.isEmpty()) {
      stopCause = Optional.of(RevisionTimeline.closedException());
    }
    waiting.add(wakeUp);
    Uninterruptibly.join(thread);
    refuseWaiting();
  }

  private void run() {
    List<PendingWrite<?>> writes = new ArrayList<>(MAX_BATCH_WRITES);
    try {
      while (stopCause.isEmpty()) {
        writes.add(waiting.take());
        waiting.drainTo(writes, MAX_BATCH_WRITES - 1);
        writeBatch(writes);
        writes.clear();
      }
    } catch (IOException | InterruptedException | RuntimeException e) {
      fail(writes, e);
    }
    refuseWaiting();
  }

  private void writeBatch(List<PendingWrite<?>> writes) throws IOException, InterruptedException {
    WriteBatch batch = new WriteBatch(timeline.newest(), offload);
    List<Runnable> responses = new ArrayList<>(writes.size());
    for (PendingWrite<?> write : writes) {
      responses.add(write.addTo(batch));
    }
    if (!batch.mutations().isEmpty()) {
      try {
        log.append(batch);
      } catch (StorageException refusal) {
        batch.reversals().forEach(Runnable::run);
        writes.forEach(write -> write.refuse(refusal));
        return;
      }
    }
    batch.effects().forEach(Runnable::run);
    whenDurable.accept(batch.revisions());
    timeline.publish(batch.revisions());
    responses.forEach(Runnable::run);
  }

  private void fail(List<PendingWrite<?>> writes, Exception cause) {
    String reason = "the store cannot be written: " + cause;
    stopCause =
        Optional.of(new StorageException(StorageException.Code.INDETERMINATE, reason, cause));
    writes.forEach(
        write ->
            write.refuse(new StorageException(StorageException.Code.INDETERMINATE, reason, cause)));
    timeline.close(new StorageException(StorageException.Code.CLOSED, reason, cause));
    whenFailed.accept(reason, cause);
  }

  private void refuseWaiting() {
    for (PendingWrite<?> write = waiting.poll(); write != null; write = waiting.poll()) {
      write.refuse(RevisionTimeline.closedException());
    }
  }
}
