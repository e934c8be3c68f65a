package io.binnacle.mvcc.engine;

import io.binnacle.apimachinery.storage.DirectorySize;
import io.binnacle.mvcc.commit.LocalState;
import io.binnacle.spi.storage.FileProblem;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.SnapshotSink;
import io.binnacle.spi.storage.SnapshotSource;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.storage.StorageStatus;
import io.binnacle.spi.storage.StoreHash;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// Compaction, snapshots, verification, status and quota of an [EngineBackend]. Thread-safe.
final class EngineMaintenance implements Maintenance {
  private final EngineBackend backend;
  private final EngineBackend.Options options;
  private final boolean erasesDeletedRows;

  /// What the last scrub found.
  private volatile List<FileProblem> problems = List.of();

  EngineMaintenance(
      EngineBackend backend, EngineBackend.Options options, boolean erasesDeletedRows) {
    this.backend = backend;
    this.options = options;
    this.erasesDeletedRows = erasesDeletedRows;
  }

  private LocalState state() throws StorageException {
    return backend.serving().state();
  }

  @Override
  public void compact(long revision) throws StorageException {
    state().compact(revision);
  }

  @Override
  public long compactedRevision() throws StorageException {
    return state().timeline().compactedRevision();
  }

  @Override
  public long snapshot(SnapshotSink sink) throws StorageException {
    return state().snapshot(sink);
  }

  @Override
  public void restore(SnapshotSource source, long revisionBump) throws StorageException {
    try (OpenEngine engine = backend.openEngine()) {
      new EngineFiles(engine, options.directory()).restore(source, revisionBump);
    }
  }

  @Override
  public Optional<Verification> verification() {
    return Optional.of(this::verify);
  }

  private List<String> verify() throws StorageException {
    try (OpenEngine engine = backend.openEngine()) {
      if (new EngineFiles(engine, options.directory()).hasStore()) {
        new EngineStore(engine, options.cacheBytes(), options.whenFailed()).verify();
      }
      return List.of();
    } catch (StorageException e) {
      return List.of(damage(e));
    }
  }

  @Override
  public Optional<Scrubbing> scrubbing() {
    return Optional.of(this::scrub);
  }

  private List<FileProblem> scrub() throws StorageException {
    List<FileProblem> found = List.of();
    try {
      backend.serving().verify();
    } catch (StorageException e) {
      found =
          List.of(
              new FileProblem(options.directory().toString(), damage(e), /* repaired= */ false));
    }
    problems = found;
    return found;
  }

  /// An engine that finds damage itself reports it as a failure.
  private static String damage(StorageException failure) throws StorageException {
    if (failure.reason() != Code.CORRUPT && failure.reason() != Code.ENGINE_FAILED) {
      throw failure;
    }
    return String.valueOf(failure.getMessage());
  }

  @Override
  public List<FileProblem> fileProblems() {
    return problems;
  }

  @Override
  public StorageStatus status() throws StorageException {
    EngineStore store = backend.serving();
    try {
      return store
          .state()
          .status(DirectorySize.of(options.directory()), store.engine().writeLatency());
    } catch (IOException e) {
      throw new StorageException(
          Code.ENGINE_FAILED, "the size of the files cannot be read: " + e.getMessage(), e);
    }
  }

  @Override
  public void defragment() throws StorageException {
    backend.serving().defragment(options.cacheBytes());
  }

  @Override
  public Optional<Purging> purging() {
    return erasesDeletedRows ? Optional.of(this::purge) : Optional.empty();
  }

  private void purge() throws StorageException {
    if (!backend.serving().defragment(options.cacheBytes())) {
      throw new StorageException(Code.TIMEOUT, "compacted values are still in use");
    }
  }

  @Override
  public StoreHash hash(long revision) throws StorageException {
    return state().hash(revision);
  }

  @Override
  public void quota(long bytes) throws StorageException {
    state().setQuota(bytes);
  }

  @Override
  public boolean keepsValuesInFiles() {
    return true;
  }
}
