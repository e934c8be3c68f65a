package io.binnacle.backend.raft.peer.repair;

import io.binnacle.backend.raft.peer.apply.RatisSnapshotStorage;
import io.binnacle.backend.raft.peer.apply.RatisStateMachine;
import io.binnacle.backend.raft.peer.call.Proposer;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.ReadAccess;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.StorageException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Repairs the log and the snapshots while the member serves. The member has its state in memory,
/// so it writes snapshots until the damaged files are purged like any old ones. That fails only if
/// the damage has hit a value, since values are read from these files. Used by one thread at a
/// time.
public final class OnlineRepair {
  private static final Logger LOG = LoggerFactory.getLogger(OnlineRepair.class);

  private final RatisStateMachine machine;
  private final RaftServer.Division division;
  private final Proposer proposer;
  private final Quarantine damaged;
  private final BiConsumer<String, Throwable> whenFailed;
  private final List<DataFileDamage> pending = new CopyOnWriteArrayList<>();

  /// The revision below which a value cannot be read; 0 if none is known.
  private long unreadableBelow;

  /// Derived at each step, since Ratis' threads also start snapshots and transfers.
  private enum State {
    INTACT,
    /// A snapshot is being written or loaded.
    AWAITING_SNAPSHOT,
    /// No snapshot can succeed while the history has the value that cannot be read.
    HISTORY_UNREADABLE,
    /// The log must stay: a snapshot has to be tried again, or a member is receiving one.
    AWAITING_PURGE,
    /// New snapshots replace the damaged file, until nothing uses it.
    PURGING
  }

  public OnlineRepair(
      RatisStateMachine machine,
      RaftServer.Division division,
      Proposer proposer,
      Quarantine damaged,
      BiConsumer<String, Throwable> whenFailed) {
    this.machine = machine;
    this.division = division;
    this.proposer = proposer;
    this.damaged = damaged;
    this.whenFailed = whenFailed;
  }

  /// Any thread may call this.
  boolean isPending() {
    return !pending.isEmpty();
  }

  void begin(DataFileDamage found) {
    if (pending.stream().noneMatch(found::isInSameFile)) {
      pending.add(found);
      damaged.setAside(found.damage(), "replacing it with new snapshots");
      found.snapshot().ifPresent(machine.files().store()::markDamaged);
      saveState();
    }
  }

  /// Starts a snapshot, which makes the applied entries safe, and needs no quorum. Any thread may
  /// call this.
  void saveState() {
    try {
      DurableDirectory.make(machine.files().store().directory(), ReadAccess.OWNER);
    } catch (IOException e) {
      // The snapshot fails as well, and reports it.
    }
    machine.snapshotUrgently();
  }

  /// Called after a value could not be read. If the store needs that value, the member stops, so
  /// that [StartupRepair] can get it from another file or member. History is given up instead.
  void checkLiveValues() {
    StoreRevision newest = machine.store().timeline().newest();
    try {
      newest.hash(); // Reads every live value.
      unreadableBelow = isPending() ? newest.number() : 0;
    } catch (UncheckedIOException e) {
      whenFailed.accept(
          e.getMessage()
              + "; restart the server, which repairs the damage if another file or member has the data",
          e);
    }
  }

  /// Does the next step for the oldest damage.
  void advance() throws IOException, StorageException {
    switch (state()) {
      case INTACT, AWAITING_SNAPSHOT, AWAITING_PURGE -> {}
      case HISTORY_UNREADABLE -> dropHistory();
      case PURGING -> purge(pending.getFirst());
    }
  }

  private State state() {
    if (!isPending()) {
      return State.INTACT;
    }
    if (machine.isWritingSnapshot() || machine.isLoadingSnapshot()) {
      return State.AWAITING_SNAPSHOT;
    }
    if (unreadableBelow > machine.store().timeline().compactedRevision()) {
      return State.HISTORY_UNREADABLE;
    }
    boolean isLogNeeded = machine.transfers().lastUnneededEntry() < Long.MAX_VALUE;
    return machine.hasSnapshotFailed() || isLogNeeded ? State.AWAITING_PURGE : State.PURGING;
  }

  private void dropHistory() {
    // Not through the log: the only follower may be waiting for this very snapshot.
    machine.compactLocally(unreadableBelow);
    LOG.atWarn()
        .addKeyValue("revision", unreadableBelow)
        .log("compacted this member's history, which had an unreadable value");
    machine.snapshot();
  }

  private void purge(DataFileDamage damage) throws IOException, StorageException {
    long logStart = division.getRaftLog().getStartIndex();
    // Ratis gives up a purge at the first missing file.
    machine.files().deleteLogFilesUpTo(logStart - 1);
    if (isInUse(damage.index(), logStart)) {
      new HistoryPurge(proposer, machine).step(damage.index());
    } else {
      pending.removeFirst();
      damaged.markRepaired(damage.damage());
    }
  }

  /// A missing file is not on the disk, but Ratis counts on it until it is purged.
  private boolean isInUse(long index, long logStart) throws IOException {
    RatisSnapshotStorage files = machine.files();
    return (logStart >= 0 && logStart <= index)
        || files.newestIndex().orElse(-1L) <= index
        || files.hasFilesFrom(index);
  }
}
