package io.binnacle.backend.raft.peer;

import io.binnacle.backend.raft.channel.PeerConnections;
import io.binnacle.backend.raft.peer.apply.LowDiskReclaimer;
import io.binnacle.backend.raft.peer.apply.RatisStateMachine;
import io.binnacle.backend.raft.peer.lease.LeaseManager;
import io.binnacle.backend.raft.peer.membership.RemovalDetector;
import io.binnacle.backend.raft.peer.proposal.ProposalBatcher;
import io.binnacle.backend.raft.peer.repair.MemberFiles;
import io.binnacle.backend.raft.peer.repair.Scrubber;
import io.binnacle.backend.raft.peer.status.LeaderMonitor;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import io.binnacle.backend.raft.peer.transfer.SnapshotReceiver;
import io.binnacle.mvcc.RevisionTimeline;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.server.RaftServer;

/// Starts and closes the parts of a member in the order of their dependencies.
final class MemberLifecycle {
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(60);

  private final MemberFiles files;
  private final MemberSettings settings;
  private final RaftServer server;
  private final RatisStateMachine stateMachine;
  private final RaftStatus status;
  private final StateMachineListener listener;
  private final ProposalBatcher batcher;
  private final LeaseManager leases;
  private final LeaderMonitor leaderMonitor;
  private final RemovalDetector removal;
  private final Scrubber scrubber;
  private final LowDiskReclaimer lowDisk;
  private final CorruptionChecker corruption;
  private final SnapshotReceiver snapshots;
  private final PeerConnections connections;
  private final Optional<PeerCommunication> peers;

  /// @param peers the communication with the other members; empty for a single server without a
  ///   network
  MemberLifecycle(
      RaftCore core,
      MemberSettings settings,
      StateMachineListener listener,
      MemberRequests requests,
      MemberMaintenance maintenance,
      CorruptionChecker corruption,
      SnapshotReceiver snapshots,
      Optional<PeerCommunication> peers) {
    this.files = core.files();
    this.settings = settings;
    this.server = core.server();
    this.stateMachine = core.machine();
    this.status = core.status();
    this.listener = listener;
    this.batcher = requests.batcher();
    this.leases = requests.leases();
    this.leaderMonitor = requests.leaderMonitor();
    this.removal =
        new RemovalDetector(
            status,
            core.connections(),
            () -> core.members().registry().members().keySet(),
            core.failure()::reportStopped);
    this.scrubber = maintenance.scrubber();
    this.lowDisk = maintenance.lowDisk();
    this.corruption = corruption;
    this.snapshots = snapshots;
    this.connections = core.connections();
    this.peers = peers;
  }

  /// Starts the member, and returns when it is the leader or has caught up. Also returns if a
  /// member of a cluster finds no leader; the member then serves reads that may be stale.
  void start() throws IOException, InterruptedException, StorageException {
    server.start();
    batcher.start();
    scrubber.start();
    lowDisk.start();
    removal.start();
    leaderMonitor.start(settings.slowdown());
    if (peers.isPresent()) {
      peers.get().start();
    } else if (!status.isOnlyVoter()) {
      throw new IOException(
          files.directory()
              + " belongs to a member of a cluster; start it with `binnacle server`, which connects"
              + " to the other members");
    }
    if (status.isOnlyVoter()) {
      if (!listener.awaitLeadership(ELECTION_TIMEOUT)) {
        throw new IOException(
            "no leader was elected within " + ELECTION_TIMEOUT.toSeconds() + " s");
      }
      BackupRestore.proposeSavedBackup(files.directory(), batcher);
      leases.renewAll(); // The restored leases have no deadlines yet.
      peers.ifPresent(others -> others.startup().startedAsOnlyVoter());
    } else {
      peers.orElseThrow().startup().run();
    }
    leases.start();
    if (files.startup().rejoin().isPresent()) {
      scrubber.endReplacement();
    }
    peers.ifPresent(others -> others.startup().advertise());
    corruption.start();
  }

  void close() throws IOException {
    peers.ifPresent(PeerCommunication::stopTasks);
    removal.close();
    leaderMonitor.close();
    corruption.close();
    lowDisk.close();
    leases.close();
    batcher.close();
    scrubber.close();
    peers.ifPresent(PeerCommunication::close);
    snapshots.close();
    stateMachine.store().timeline().close(RevisionTimeline.closedException());
    server.close();
    // After a failure, Ratis closes on a thread of its own, and the call above does not wait for
    // it. Ratis only exposes its state, so there is nothing to block on.
    Deadline deadline = Deadline.usual();
    while (status.isClosing() && !deadline.passed()) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
    }
    connections.close();
    files.close();
  }
}
