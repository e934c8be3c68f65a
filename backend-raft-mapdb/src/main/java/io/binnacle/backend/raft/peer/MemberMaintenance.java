package io.binnacle.backend.raft.peer;

import io.binnacle.backend.raft.peer.apply.DiskSpaceGuard;
import io.binnacle.backend.raft.peer.apply.LowDiskReclaimer;
import io.binnacle.backend.raft.peer.apply.RatisStateMachine;
import io.binnacle.backend.raft.peer.call.Proposer;
import io.binnacle.backend.raft.peer.ratis.RatisGate;
import io.binnacle.backend.raft.peer.repair.HistoryPurge;
import io.binnacle.backend.raft.peer.repair.MemberFiles;
import io.binnacle.backend.raft.peer.repair.OnlineRepair;
import io.binnacle.backend.raft.peer.repair.ScrubSchedule;
import io.binnacle.backend.raft.peer.repair.Scrubber;
import io.binnacle.spi.storage.FileProblem;
import io.binnacle.spi.storage.StorageException;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.ratis.server.RaftServer;

/// Looks after a member's files: their space, their damage and their history. Thread-safe.
public final class MemberMaintenance {
  private final RaftCore core;
  private final Proposer proposer;
  private final DiskSpaceGuard diskSpace;
  private final Scrubber scrubber;
  private final LowDiskReclaimer lowDisk;

  MemberMaintenance(
      RaftCore core,
      MemberSettings settings,
      Proposer proposer,
      RatisGate gate,
      BooleanSupplier hasCaughtUp,
      MemberMeters meters) {
    this.core = core;
    this.proposer = proposer;
    MemberFiles files = core.files();
    RatisStateMachine machine = core.machine();
    RaftServer.Division division = core.division();
    diskSpace =
        new DiskSpaceGuard(
            machine, settings.limits(), core.status()::voters, core.connections()::isConnected);
    scrubber =
        new Scrubber(
            files,
            machine,
            division,
            gate,
            new OnlineRepair(machine, division, proposer, files.damaged(), core.failure()::fail),
            diskSpace,
            new ScrubSchedule(
                settings.scrubInterval(), InstantSource.system(), meters.unprefixed()),
            hasCaughtUp);
    lowDisk =
        new LowDiskReclaimer(
            machine, division, diskSpace, proposer, files.reports().problems(), settings.limits());
  }

  /// Starts a snapshot, unless no entry was applied since the last one.
  public void snapshot() {
    core.machine().snapshot();
  }

  /// Replaces all log files and snapshots of this member by later ones.
  ///
  /// @throws StorageException `TIMEOUT` when a follower that is behind still needs them
  public void purgeHistory() throws StorageException {
    new HistoryPurge(proposer, core.machine()).run();
    try {
      core.files().damaged().deleteAll();
    } catch (IOException e) {
      throw new StorageException(
          StorageException.Code.CORRUPT, "cannot delete the damaged files: " + e.getMessage(), e);
    }
  }

  public List<FileProblem> fileProblems() {
    return core.files().damaged().problems();
  }

  public DiskSpaceGuard diskSpace() {
    return diskSpace;
  }

  public Scrubber scrubber() {
    return scrubber;
  }

  LowDiskReclaimer lowDisk() {
    return lowDisk;
  }
}
