package io.binnacle.mvcc.engine;

import io.binnacle.mvcc.RecentLatencies;
import io.binnacle.mvcc.RevisionTimeline;
import io.binnacle.mvcc.commit.DiskCalls;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageEngine;
import io.binnacle.spi.storage.StorageEngine.Row;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An open engine. Keeps the promises of [StorageEngine] about threads, and gives its failures
/// their codes. Thread-safe.
final class OpenEngine implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(OpenEngine.class);

  /// Rows other than values have a few kilobytes at most.
  private static final int PAGE_ROWS = 512;

  private final StorageEngine engine;

  /// A native library may crash the process if it is closed during a call.
  private final ReadWriteLock lifetime = new ReentrantReadWriteLock();

  /// Fair, so that the cleanup of a long history does not hold up commits.
  private final Lock writing = new ReentrantLock(/* fair= */ true);

  private final DiskCalls calls = new DiskCalls();
  private final RecentLatencies writeLatencies = new RecentLatencies();

  /// Guarded by [#lifetime].
  private boolean isClosed;

  /// Receives the rows of a scan, and returns whether to continue.
  @FunctionalInterface
  interface Visitor {
    boolean visit(Row row) throws StorageException;
  }

  private OpenEngine(StorageEngine engine) {
    this.engine = engine;
  }

  static OpenEngine open(StorageEngine engine, Path directory) throws StorageException {
    OpenEngine open = new OpenEngine(engine);
    try {
      Files.createDirectories(directory);
    } catch (IOException e) {
      throw failure("open " + directory, e);
    }
    try {
      engine.open();
      return open;
    } catch (Exception | LinkageError e) {
      open.close();
      throw failure("open " + directory, e);
    }
  }

  List<Row> read(Bytes start, Bytes end, int limit) throws StorageException {
    try {
      return whileOpen(() -> engine.read(start, end, limit));
    } catch (Exception | LinkageError e) {
      throw failure("read", e);
    }
  }

  Optional<Row> get(Bytes key) throws StorageException {
    return read(key, after(key), 1).stream().findFirst();
  }

  long get(Layout.Setting setting) throws StorageException {
    Optional<Row> row = get(setting.key());
    return row.isEmpty() ? 0 : Layout.decodeNumber(row.get());
  }

  /// Visits rows other than values.
  void scan(Bytes start, Bytes end, Visitor visitor) throws StorageException {
    Bytes next = start;
    while (true) {
      List<Row> page = read(next, end, PAGE_ROWS);
      for (Row row : page) {
        if (!visitor.visit(row)) {
          return;
        }
      }
      if (page.size() < PAGE_ROWS) {
        return;
      }
      next = after(page.getLast().key());
    }
  }

  /// @throws StorageException `INDETERMINATE` if the batch may have been written
  void write(List<Row> puts, List<Bytes> deletes) throws StorageException {
    writing.lock();
    try {
      long began = System.nanoTime();
      calls.watch(
          () ->
              whileOpen(
                  () -> {
                    engine.write(puts, deletes);
                    return true;
                  }));
      writeLatencies.add(System.nanoTime() - began);
    } catch (Exception | LinkageError e) {
      if (e instanceof StorageException refusal
          && (refusal.reason() == Code.NO_SPACE
              || refusal.reason() == Code.ENGINE_FAILED
              || refusal.reason() == Code.CLOSED)) {
        throw refusal;
      }
      throw new StorageException(Code.INDETERMINATE, "the storage engine cannot write: " + e, e);
    } finally {
      writing.unlock();
    }
  }

  void defragment() throws StorageException {
    writing.lock();
    try {
      whileOpen(
          () -> {
            engine.defragment();
            return true;
          });
    } catch (Exception | LinkageError e) {
      throw failure("defragment", e);
    } finally {
      writing.unlock();
    }
  }

  /// Waits for a write, but not for a defragmentation, which may take minutes.
  void awaitProgress() throws InterruptedException {
    calls.awaitProgress();
  }

  Duration writeLatency() {
    return writeLatencies.median();
  }

  @Override
  public void close() {
    lifetime.writeLock().lock();
    try {
      if (!isClosed) {
        isClosed = true;
        engine.close();
      }
    } catch (Exception | LinkageError e) {
      LOG.atWarn().setCause(e).log("cannot close the storage engine");
    } finally {
      lifetime.writeLock().unlock();
    }
  }

  private <T> T whileOpen(Callable<T> call) throws Exception {
    lifetime.readLock().lock();
    try {
      if (isClosed) {
        throw RevisionTimeline.closedException();
      }
      return call.call();
    } finally {
      lifetime.readLock().unlock();
    }
  }

  private static Bytes after(Bytes key) {
    return KeyRange.single(key).end().orElseThrow();
  }

  private static StorageException failure(String task, Throwable cause) {
    return cause instanceof StorageException typed
        ? typed
        : new StorageException(
            Code.ENGINE_FAILED, "the storage engine cannot " + task + ": " + cause, cause);
  }
}
