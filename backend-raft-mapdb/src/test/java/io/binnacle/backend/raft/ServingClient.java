package io.binnacle.backend.raft;

import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/// Writes and reads one key again and again, to see whether a member serves meanwhile.
final class ServingClient implements AutoCloseable {
  private static final Bytes KEY = Bytes.utf8("/served");

  private static final long PAUSE_NANOS = 20_000_000;

  private final Store store;
  private final Thread thread = Thread.ofPlatform().daemon().name("client").unstarted(this::run);
  private volatile boolean closed;
  private final AtomicInteger served = new AtomicInteger();
  private final AtomicInteger failed = new AtomicInteger();
  private volatile long slowestNanos;

  ServingClient(Store store) {
    this.store = store;
    thread.start();
  }

  private void run() {
    for (int i = 0; !closed; i++) {
      long began = System.nanoTime();
      try {
        Change put = new Change.Put(KEY, Bytes.utf8(Integer.toString(i)), 0);
        store.commit(new Commit(List.of(), List.of(put), Deadline.usual()));
        store.read(
            KEY, new ReadOptions(Consistency.LINEARIZABLE, OptionalLong.empty(), Deadline.usual()));
        served.incrementAndGet();
      } catch (StorageException e) {
        failed.incrementAndGet();
      }
      slowestNanos = Math.max(slowestNanos, System.nanoTime() - began);
      // So that it does not take a core from the transfer.
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  int served() {
    return served.get();
  }

  @Override
  public String toString() {
    return served
        + " served, "
        + failed
        + " failed, the slowest after "
        + slowestNanos / 1_000_000
        + " ms";
  }

  @Override
  public void close() {
    closed = true;
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
