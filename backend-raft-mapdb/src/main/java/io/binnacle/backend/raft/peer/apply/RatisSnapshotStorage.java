package io.binnacle.backend.raft.peer.apply;

import io.binnacle.backend.raft.peer.log.LogFile;
import io.binnacle.backend.raft.peer.transfer.ReceivedSnapshotFiles;
import io.binnacle.backend.raft.snapshot.SnapshotFile;
import io.binnacle.backend.raft.snapshot.SnapshotStore;
import io.binnacle.backend.raft.value.OpenValueFiles;
import io.binnacle.files.Fsync;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

/// Gives Ratis access to the snapshot files. The [SnapshotStore] decides which files are kept.
/// Thread-safe after its initialisation.
public final class RatisSnapshotStorage implements StateMachineStorage {
  private final OpenValueFiles valueFiles;
  private volatile @Nullable SnapshotStore store;
  private volatile @Nullable File directory;
  private volatile @Nullable File logDirectory;
  private volatile @Nullable File groupDirectory;

  RatisSnapshotStorage(OpenValueFiles valueFiles) {
    this.valueFiles = valueFiles;
  }

  @Override
  public void init(RaftStorage storage) throws IOException {
    directory = storage.getStorageDir().getStateMachineDir();
    logDirectory = storage.getStorageDir().getCurrentDir();
    groupDirectory = storage.getStorageDir().getRoot();
    store = new SnapshotStore(directory.toPath(), valueFiles);
  }

  public SnapshotStore store() {
    SnapshotStore opened = store;
    if (opened == null) {
      throw new IllegalStateException("the directory is not known before startup");
    }
    return opened;
  }

  /// Forces a snapshot received from the leader to the disk, before it replaces this member's own
  /// snapshots.
  void forceReceivedSnapshot() throws IOException {
    File group = groupDirectory;
    if (group != null) {
      new ReceivedSnapshotFiles(group.toPath()).force();
    }
  }

  /// Forces the snapshot files to the disk, which Ratis does not do. Deletes the MD5 files that
  /// Ratis writes beside them, since nothing reads them.
  void forceSnapshots() throws IOException {
    File snapshotDirectory = directory;
    if (snapshotDirectory != null) {
      try (DirectoryStream<Path> digests =
          Files.newDirectoryStream(snapshotDirectory.toPath(), "*" + MD5FileUtil.MD5_SUFFIX)) {
        for (Path digest : digests) {
          Files.delete(digest);
        }
      }
    }
    store().force();
  }

  public Optional<Long> newestIndex() {
    return newestFile().map(SnapshotFile::index);
  }

  /// Returns the index of the second-newest snapshot; `INVALID_LOG_INDEX` if there is none.
  long secondNewestIndex() {
    try {
      List<SnapshotFile> files = store().files();
      return files.size() < 2 ? RaftLog.INVALID_LOG_INDEX : files.get(files.size() - 2).index();
    } catch (IOException e) {
      return RaftLog.INVALID_LOG_INDEX;
    }
  }

  /// Returns the size of the newest snapshot; 0 when there is none.
  long newestBytes() {
    return newestFile().map(file -> file.path().toFile().length()).orElse(0L);
  }

  /// Returns whether the state can be rebuilt without the newest snapshot.
  public boolean hasSpareCopy() throws IOException {
    long older = secondNewestIndex();
    return newestFile().isEmpty()
        || logFiles().stream().anyMatch(file -> file.first() <= older + 1);
  }

  /// Returns the size of the closed log files whose last entry is in a range.
  long closedLogBytes(long after, long upTo) throws IOException {
    return logFiles().stream()
        .filter(file -> file.last().filter(last -> last > after && last <= upTo).isPresent())
        .mapToLong(file -> file.path().toFile().length())
        .sum();
  }

  /// Deletes the log files that end at or before an entry. Ratis must not know them.
  public void deleteLogFilesUpTo(long covered) throws IOException {
    File log = logDirectory;
    if (log == null || covered < 0) {
      return;
    }
    // In the order of their entries, so that a crash leaves no gap in the log.
    for (LogFile file : logFiles()) {
      if (file.last().orElse(Long.MAX_VALUE) <= covered) {
        Files.deleteIfExists(file.path());
      }
    }
    Fsync.force(log.toPath());
  }

  /// Returns the free space on the disk; unlimited for a file system that does not report its size.
  long usableBytes() {
    File group = groupDirectory;
    // Not `FreeDiskSpace`, which reads the table of mounts each time.
    return group == null || group.getTotalSpace() == 0 ? Long.MAX_VALUE : group.getUsableSpace();
  }

  /// @param nextSnapshot the size of a snapshot that began now
  IdleSnapshotPolicy.DiskUsage diskUsage(long nextSnapshot) throws IOException {
    long log = closedLogBytes(secondNewestIndex(), Long.MAX_VALUE);
    List<Long> snapshots =
        store().files().stream().map(file -> file.path().toFile().length()).toList();
    return new IdleSnapshotPolicy.DiskUsage(log, snapshots, nextSnapshot, usableBytes());
  }

  /// Returns whether the log file to which entries are appended has entries up to this index.
  public boolean appendsToFileFrom(long index) throws IOException {
    return logFiles().stream().anyMatch(file -> file.last().isEmpty() && file.first() <= index);
  }

  /// Returns whether any log file or snapshot is from this index or before it.
  public boolean hasFilesFrom(long index) throws IOException {
    return logFiles().stream().anyMatch(file -> file.first() <= index)
        || store().files().stream().anyMatch(file -> file.index() <= index);
  }

  private List<LogFile> logFiles() throws IOException {
    File log = logDirectory;
    return log == null ? List.of() : LogFile.list(log.toPath());
  }

  Optional<SnapshotFile> newestFile() {
    try {
      List<SnapshotFile> files = store().files();
      return files.isEmpty() ? Optional.empty() : Optional.of(files.getLast());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /// Returns the newest snapshot, to send it to a follower that lags.
  @Override
  public @Nullable SnapshotInfo getLatestSnapshot() {
    if (store == null) {
      return null;
    }
    return newestFile().map(RatisSnapshotStorage::info).orElse(null);
  }

  private static SnapshotInfo info(SnapshotFile file) {
    // No digest: it is computed while the file is sent.
    return new SingleFileSnapshotInfo(new FileInfo(file.path(), null), file.term(), file.index());
  }

  @Override
  public @Nullable File getSnapshotDir() {
    return directory;
  }

  @Override
  public void format() {}

  @Override
  public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) {}
}
