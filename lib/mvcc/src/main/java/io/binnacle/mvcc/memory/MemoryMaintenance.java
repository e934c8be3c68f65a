package io.binnacle.mvcc.memory;

import io.binnacle.mvcc.RecentLatencies;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.SnapshotSink;
import io.binnacle.spi.storage.SnapshotSource;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageStatus;
import io.binnacle.spi.storage.StoreHash;
import java.time.Duration;
import java.util.Optional;

/// The compaction, quota, status and hash of a [MemoryBackend]. Thread-safe.
final class MemoryMaintenance implements Maintenance, Maintenance.Purging {
  private final MemoryState state;
  private final RecentLatencies commitLatencies;

  MemoryMaintenance(MemoryState state, RecentLatencies commitLatencies) {
    this.state = state;
    this.commitLatencies = commitLatencies;
  }

  @Override
  public void compact(long revision) throws StorageException {
    if (revision > state.newest().number()) {
      state.timeline().checkReadable(revision); // Throws for a future revision.
    }
    state.timeline().compactTo(revision);
  }

  @Override
  public long compactedRevision() {
    return state.timeline().compactedRevision();
  }

  @Override
  public long snapshot(SnapshotSink sink) throws StorageException {
    throw noSnapshots();
  }

  @Override
  public void restore(SnapshotSource source, long revisionBump) throws StorageException {
    throw noSnapshots();
  }

  @Override
  public Optional<Purging> purging() {
    return Optional.of(this);
  }

  @Override
  public StorageStatus status() throws StorageException {
    StoreRevision newest = state.newest();
    long bytesOnDisk = 0;
    Duration fsync = Duration.ZERO;
    return new StorageStatus(
        newest.number(),
        compactedRevision(),
        newest.state().size(),
        bytesOnDisk,
        state.quota().used(),
        state.quota().limit(),
        fsync,
        commitLatencies.median());
  }

  /// There are no files to shrink.
  @Override
  public void defragment() throws StorageException {
    state.checkOpen();
  }

  /// There are no files that could contain old values.
  @Override
  public void purgeHistory() throws StorageException {
    state.checkOpen();
  }

  @Override
  public StoreHash hash(long revision) throws StorageException {
    return new StoreHash(revision, compactedRevision(), state.at(revision).hash());
  }

  @Override
  public void quota(long limit) throws StorageException {
    state.checkOpen();
    state.quota().setLimit(limit);
  }

  private static StorageException noSnapshots() {
    return new StorageException(
        StorageException.Code.UNSUPPORTED, "the memory store does not support snapshots");
  }
}
