package io.binnacle.backend.raft;

import io.binnacle.apimachinery.storage.DirectorySize;
import io.binnacle.backend.raft.machine.Operation;
import io.binnacle.backend.raft.peer.BackupRestore;
import io.binnacle.backend.raft.peer.RaftMember;
import io.binnacle.backend.raft.peer.StoppedMember;
import io.binnacle.backend.raft.peer.repair.StoreVerifier;
import io.binnacle.backend.raft.value.OpenValueFiles;
import io.binnacle.mvcc.RecentLatencies;
import io.binnacle.mvcc.RevisionTimeline;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.FileProblem;
import io.binnacle.spi.storage.LastGoodState;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Salvage;
import io.binnacle.spi.storage.SnapshotSink;
import io.binnacle.spi.storage.SnapshotSource;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageStatus;
import io.binnacle.spi.storage.StoreHash;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Compaction, backups, verification, status and quota of the store. Thread-safe.
final class RaftMaintenance
    implements Maintenance,
        Maintenance.Verification,
        Maintenance.Scrubbing,
        Maintenance.Recovery,
        Maintenance.Purging {
  private final RaftBackend backend;
  private final Path directory;
  private final RecentLatencies commitLatencies;

  RaftMaintenance(RaftBackend backend, Path directory, RecentLatencies commitLatencies) {
    this.backend = backend;
    this.directory = directory;
    this.commitLatencies = commitLatencies;
  }

  @Override
  public void compact(long revision) throws StorageException {
    // Also below this member's compacted revision, which may be ahead of the others'.
    if (revision > 0) {
      backend
          .member()
          .requests()
          .propose(id -> new Operation.Compact(id, revision), Deadline.usual())
          .orThrow();
    }
  }

  @Override
  public long compactedRevision() throws StorageException {
    return backend.stateMachine().timeline().compactedRevision();
  }

  @Override
  public long snapshot(SnapshotSink sink) throws StorageException {
    RaftMember member = backend.member();
    member.requests().awaitAcknowledged(Deadline.usual());
    StoreRevision newest = member.stateMachine().timeline().newest();
    return newest.snapshot(member.stateMachine().leaseTtls(), sink);
  }

  @Override
  public void restore(SnapshotSource source, long revisionBump) throws StorageException {
    backend.checkNotStarted();
    try {
      BackupRestore.saveBackup(directory, source, revisionBump);
    } catch (IOException e) {
      throw new StorageException(
          StorageException.Code.NO_SPACE, "the backup cannot be restored: " + e.getMessage(), e);
    }
  }

  @Override
  public List<String> verify() throws StorageException {
    try {
      return Stream.concat(
              StoreVerifier.verify(directory).stream(),
              BackupRestore.verifySavedBackup(directory).stream())
          .toList();
    } catch (IOException e) {
      throw new StorageException(
          StorageException.Code.CORRUPT, "the files cannot be read: " + e.getMessage(), e);
    }
  }

  @Override
  public List<FileProblem> scrub() throws StorageException {
    return backend.member().maintenance().scrubber().scrub();
  }

  @Override
  public List<FileProblem> fileProblems() {
    return backend
        .runningMember()
        .map(member -> member.maintenance().fileProblems())
        .orElse(List.of());
  }

  @Override
  public Salvage salvage(SnapshotSink sink) throws StorageException {
    return salvage(sink, /* acceptsLosses= */ false).state();
  }

  @Override
  public LastGoodState salvageLastGoodState(SnapshotSink sink) throws StorageException {
    return salvage(sink, /* acceptsLosses= */ true);
  }

  private LastGoodState salvage(SnapshotSink sink, boolean acceptsLosses) throws StorageException {
    backend.checkNotStarted();
    try {
      return StoppedMember.salvage(directory, sink, acceptsLosses);
    } catch (IOException e) {
      throw new StorageException(
          StorageException.Code.TIMEOUT, "cannot copy the member's data: " + e.getMessage(), e);
    } catch (UncheckedIOException e) {
      throw StorageException.unreadableValue(e);
    }
  }

  @Override
  public void supersede(Salvage.Replica former) throws StorageException {
    backend.checkNotStarted();
    try {
      StoppedMember.supersede(directory, former);
    } catch (IOException e) {
      throw new StorageException(
          StorageException.Code.NO_SPACE, "cannot create the new cluster: " + e.getMessage(), e);
    }
  }

  @Override
  public Optional<Verification> verification() {
    return Optional.of(this);
  }

  @Override
  public Optional<Scrubbing> scrubbing() {
    return Optional.of(this);
  }

  @Override
  public Optional<Recovery> recovery() {
    return Optional.of(this);
  }

  @Override
  public Optional<Purging> purging() {
    return Optional.of(this);
  }

  @Override
  public StorageStatus status() throws StorageException {
    RaftMember member = backend.member();
    RevisionTimeline timeline = member.stateMachine().timeline();
    StoreRevision newest = timeline.newest();
    return new StorageStatus(
        newest.number(),
        timeline.compactedRevision(),
        newest.state().size(),
        bytesOnDisk(),
        member.stateMachine().storageQuota().used(),
        member.stateMachine().storageQuota().limit(),
        member.diagnostics().syncLatency(),
        commitLatencies.median());
  }

  /// Starts a snapshot, so that the log entries before it are purged. No other space can be
  /// reclaimed.
  @Override
  public void defragment() throws StorageException {
    backend.member().maintenance().snapshot();
  }

  @Override
  public void purgeHistory() throws StorageException {
    backend.member().maintenance().purgeHistory();
  }

  @Override
  public StoreHash hash(long revision) throws StorageException {
    RevisionTimeline timeline = backend.stateMachine().timeline();
    try {
      return new StoreHash(revision, timeline.compactedRevision(), timeline.at(revision).hash());
    } catch (UncheckedIOException e) {
      throw StorageException.unreadableValue(e);
    }
  }

  @Override
  public void quota(long bytes) throws StorageException {
    backend
        .member()
        .requests()
        .propose(id -> new Operation.SetQuota(id, bytes), Deadline.usual())
        .orThrow();
  }

  @Override
  public boolean keepsValuesInFiles() {
    return OpenValueFiles.SUPPORTED;
  }

  private long bytesOnDisk() throws StorageException {
    try {
      return DirectorySize.of(directory);
    } catch (IOException e) {
      throw new StorageException(
          StorageException.Code.CORRUPT,
          "the size of the files cannot be read: " + e.getMessage(),
          e);
    }
  }
}
