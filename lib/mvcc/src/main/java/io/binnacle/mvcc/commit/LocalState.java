package io.binnacle.mvcc.commit;

import io.binnacle.mvcc.LiveDataQuota;
import io.binnacle.mvcc.RecentLatencies;
import io.binnacle.mvcc.RevisionTimeline;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.SnapshotSink;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.StorageStatus;
import io.binnacle.spi.storage.StoreHash;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiConsumer;

/// The state of an open store, and the operations that change it. Thread-safe.
public final class LocalState {
  private final RevisionTimeline timeline;
  private final CommitWriter writer;
  private final LocalLeases leases;
  private final LiveDataQuota quota;
  private final HistorySize historySize;
  private final RecentLatencies commitLatencies = new RecentLatencies();

  /// What a store has read from its files.
  ///
  /// @param leases the TTLs in milliseconds, by lease id
  public record Loaded(
      RevisionTimeline timeline,
      SortedMap<Long, Long> leases,
      long lastLeaseId,
      LiveDataQuota quota,
      HistorySize historySize) {}

  /// @param whenFailed called when the log has failed, and the store can no longer be used
  public LocalState(
      Loaded loaded,
      CommitLog log,
      StoreRevision.Offload offload,
      BiConsumer<String, Throwable> whenFailed) {
    this.timeline = loaded.timeline();
    this.quota = loaded.quota();
    this.historySize = loaded.historySize();
    this.writer = new CommitWriter(log, timeline, offload, whenFailed);
    this.leases =
        new LocalLeases(writer, loaded.leases(), loaded.lastLeaseId(), timeline.newest().state());
    writer.whenDurable(this::record);
  }

  private void record(List<StoreRevision> revisions) {
    leases.updateAttachedKeys(revisions);
    quota.addChanges(revisions);
    historySize.addChanges(revisions);
    historySize.forgetUpTo(timeline.compactedRevision());
  }

  public void start() {
    writer.start();
    leases.start();
  }

  /// Finishes the current batch, and ends all watches.
  public void close() {
    leases.close();
    writer.close();
    timeline.close(RevisionTimeline.closedException());
  }

  /// Throws the reason if the store no longer serves.
  public void checkServing() throws StorageException {
    writer.checkServing();
  }

  public StorageHealth health() {
    return writer
        .stopCause()
        .map(cause -> StorageHealth.down(String.valueOf(cause.getMessage())))
        .orElseGet(StorageHealth::serving);
  }

  public RevisionTimeline timeline() {
    return timeline;
  }

  public Leases leases() {
    return leases;
  }

  public LiveDataQuota quota() {
    return quota;
  }

  /// Returns the revision to compact to, so that the history fits into a size; 0 if it does.
  public long oldestRevisionWithin(long bytes) {
    return historySize.oldestWithin(bytes);
  }

  CommitResult commit(Commit commit) throws StorageException {
    long began = System.nanoTime();
    CommitResult result = writer.write(batch -> apply(commit, batch), commit.deadline());
    commitLatencies.add(System.nanoTime() - began);
    return result;
  }

  private CommitResult apply(Commit commit, WriteBatch batch) throws StorageException {
    Optional<CommitResult.Conflict> conflict = batch.newest().conflict(commit.conditions());
    if (conflict.isPresent()) {
      return conflict.get();
    }
    leases.checkLeasesExist(commit.changes());
    quota.check(commit.changes());
    return batch.apply(commit.changes());
  }

  public void compact(long revision) throws StorageException {
    writer.write(
        batch -> {
          if (revision > batch.newest().number()) {
            timeline.checkReadable(revision); // Fails: there is no such revision yet.
          }
          if (revision > Math.max(timeline.compactedRevision(), batch.compactedRevision())) {
            batch.add(
                new StoreMutation.HistoryCompacted(revision), () -> timeline.compactTo(revision));
          }
          return true;
        },
        Deadline.usual());
  }

  public void setQuota(long bytes) throws StorageException {
    writer.write(
        batch -> {
          batch.add(new StoreMutation.QuotaSet(bytes), () -> quota.setLimit(bytes));
          return true;
        },
        Deadline.usual());
  }

  public long snapshot(SnapshotSink sink) throws StorageException {
    return timeline.newest().snapshot(leases.ttls(), sink);
  }

  public StoreHash hash(long revision) throws StorageException {
    try {
      return new StoreHash(revision, timeline.compactedRevision(), timeline.at(revision).hash());
    } catch (UncheckedIOException e) {
      throw StorageException.unreadableValue(e);
    }
  }

  public StorageStatus status(long bytesOnDisk, Duration fsync) {
    StoreRevision newest = timeline.newest();
    return new StorageStatus(
        newest.number(),
        timeline.compactedRevision(),
        newest.state().size(),
        bytesOnDisk,
        quota.used(),
        quota.limit(),
        fsync,
        commitLatencies.median());
  }
}
