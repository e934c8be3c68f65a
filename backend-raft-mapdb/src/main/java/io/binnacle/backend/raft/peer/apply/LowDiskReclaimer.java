package io.binnacle.backend.raft.peer.apply;

import io.binnacle.backend.raft.machine.Operation;
import io.binnacle.backend.raft.peer.call.Proposer;
import io.binnacle.backend.raft.peer.log.FileProblems;
import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.backend.raft.snapshot.DamagedSnapshotException;
import io.binnacle.backend.raft.snapshot.SnapshotFile;
import io.binnacle.mvcc.RevisionTimeline;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.threads.PeriodicTasks;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Frees space while the disk is [low][DiskSpaceGuard#isLow] on it. Gives up the history first, and
/// then the spare copy of the data: the older snapshot, and the log that the newest covers.
/// Thread-safe.
public final class LowDiskReclaimer {
  private static final Logger LOG = LoggerFactory.getLogger(LowDiskReclaimer.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration LOW_INTERVAL = Duration.ofMillis(100);
  private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);

  private final RatisStateMachine machine;
  private final RaftServer.Division division;
  private final DiskSpaceGuard space;
  private final Proposer proposer;
  private final FileProblems problems;

  /// No step is taken that would free less.
  private final long worthwhileBytes;

  private final PeriodicTasks tasks = new PeriodicTasks();

  // Confined to the reclaimer's thread.
  private Deadline nextWarning = Deadline.after(Duration.ZERO);
  private long attemptedAtBytes = -1;
  private boolean isLow;

  public LowDiskReclaimer(
      RatisStateMachine machine,
      RaftServer.Division division,
      DiskSpaceGuard space,
      Proposer proposer,
      FileProblems problems,
      LogLimits limits) {
    this.machine = machine;
    this.division = division;
    this.space = space;
    this.proposer = proposer;
    this.problems = problems;
    this.worthwhileBytes = limits.segmentBytes() / 2;
  }

  public void start() {
    // Not on the DiskReclaimer's thread: a compaction waits for a quorum, and deleted files must
    // also be closed without one.
    tasks.start(
        Thread.ofPlatform().daemon().name("raft-low-disk"),
        () -> isLow ? LOW_INTERVAL : INTERVAL,
        this::reclaimIfLow);
  }

  public void close() {
    tasks.close();
  }

  private void reclaimIfLow() {
    isLow = space.isLow(0);
    try {
      if (isLow && !machine.isWritingSnapshot() && !machine.isLoadingSnapshot()) {
        reclaim();
      }
    } catch (DamagedSnapshotException e) {
      problems.readFailed(e.file(), e);
    } catch (IOException | RuntimeException | StorageException e) {
      LOG.atDebug().setCause(e).log("cannot free disk space; retrying");
    }
  }

  private void reclaim() throws IOException, StorageException {
    if (nextWarning.passed()) {
      nextWarning = Deadline.after(WARNING_INTERVAL);
      LOG.atWarn()
          .addKeyValue("freeBytes", machine.files().usableBytes())
          .log(
              "the disk is low on space, so the store keeps little history and no spare snapshot; free space, or delete objects");
      if (space.problem().isPresent()) {
        // Only a garbage collection shows that the watch cache has let go of old values.
        machine.valueFiles().closeAllDeleted();
      }
    }
    RevisionTimeline timeline = machine.store().timeline();
    long revision = timeline.newest().number();
    if (timeline.replacedBytes() >= worthwhileBytes && revision > timeline.compactedRevision()) {
      // The leader's history decides when the followers' is compacted.
      if (division.getInfo().isLeader()) {
        proposer.propose(id -> new Operation.Compact(id, revision)).orThrow();
      } else {
        machine.compactLocally(revision);
      }
    }
    if (space.isLow(0)) {
      deleteSpareCopy();
      machine.valueFiles().closeDeleted(/* usableBytes= */ 0);
    }
    if (space.isLow(0) && isSnapshotWorthwhile()) {
      attemptedAtBytes = machine.writer().appliedBytes();
      machine.snapshot();
    }
  }

  private void deleteSpareCopy() throws IOException {
    RatisSnapshotStorage files = machine.files();
    long covered =
        Math.min(files.newestIndex().orElse(-1L), machine.transfers().lastUnneededEntry());
    RaftLog log = division.getRaftLog();
    if (files.secondNewestIndex() >= 0
        || files.closedLogBytes(log.getStartIndex() - 1, covered) > 0) {
      Optional<SnapshotFile> kept = files.store().keepOnlyNewest();
      if (kept.isPresent()) {
        var _ = log.purge(Math.min(covered, kept.get().index()));
      }
    }
  }

  private boolean isSnapshotWorthwhile() throws IOException {
    RatisSnapshotStorage files = machine.files();
    SnapshotWriter writer = machine.writer();
    long dataBytes = machine.store().snapshotDataBytes();
    long size = writer.estimateSize(dataBytes);
    long freed =
        files.closedLogBytes(files.newestIndex().orElse(-1L), Long.MAX_VALUE)
            + files.newestBytes()
            - size;
    // A large store must not write snapshots all the time, unless it has no other way to go on.
    long threshold =
        space.problem().isPresent() ? worthwhileBytes : Math.max(worthwhileBytes, size / 16);
    return freed >= threshold
        && writer.fits(dataBytes)
        && writer.appliedBytes() != attemptedAtBytes;
  }
}
