package io.binnacle.kernel.registry;

import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Reads the store's newest revision, with one read for all concurrent callers. A call during a
/// read waits for the next read, since the result of the running one may be older than what the
/// caller has seen. Failures are shared too: otherwise callers would wait one after the other for a
/// store without a quorum. No caller waits longer than its own deadline. Thread-safe.
final class LatestRevisionReader {
  /// A read of any key returns the newest revision and, unlike [Store#revision], has a deadline.
  static final Bytes PROBE = Bytes.utf8(StorageKeys.ROOT);

  private final Store store;
  private final ReentrantLock readLock = new ReentrantLock();
  private final AtomicLong callCount = new AtomicLong();
  private long lastAnsweredCall;
  private long revision;
  private @Nullable StorageException failure;

  LatestRevisionReader(Store store) {
    this.store = store;
  }

  /// @throws StorageException `TIMEOUT` when the store does not respond in time, or the store's own
  ///   error
  long get(Deadline deadline) throws StorageException {
    long callNumber = callCount.incrementAndGet();
    lockWithin(deadline);
    try {
      if (lastAnsweredCall < callNumber) {
        readNewest(deadline);
      }
      StorageException cause = failure;
      if (cause != null) {
        throw new StorageException(cause.reason(), String.valueOf(cause.getMessage()), cause);
      }
      return revision;
    } finally {
      readLock.unlock();
    }
  }

  private void lockWithin(Deadline deadline) throws StorageException {
    try {
      if (!readLock.tryLock(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS)) {
        throw new StorageException(
            StorageException.Code.TIMEOUT, "timed out reading the latest revision");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StorageException(StorageException.Code.TIMEOUT, "interrupted", e);
    }
  }

  /// Reads for all callers so far, within this caller's deadline. A timeout is not shared: other
  /// callers may have later deadlines.
  private void readNewest(Deadline deadline) throws StorageException {
    long lastCall = callCount.get();
    try {
      revision =
          store
              .read(
                  PROBE, new ReadOptions(Consistency.LINEARIZABLE, OptionalLong.empty(), deadline))
              .revision();
      failure = null;
    } catch (StorageException e) {
      if (e.reason() == StorageException.Code.TIMEOUT) {
        throw e;
      }
      failure = e;
    }
    lastAnsweredCall = lastCall;
  }
}
