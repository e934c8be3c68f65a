package io.binnacle.backend.raft.peer;

import io.binnacle.backend.raft.machine.StoreStateMachine;
import io.binnacle.backend.raft.peer.apply.JoinSpaceEstimator;
import io.binnacle.backend.raft.peer.membership.MemberReleases;
import io.binnacle.backend.raft.peer.membership.MembershipClient;
import io.binnacle.backend.raft.peer.membership.PeerDiscovery;
import io.binnacle.backend.raft.peer.membership.RejectionMarker;
import io.binnacle.backend.raft.peer.ratis.LeaderFailureDetector;
import io.binnacle.backend.raft.peer.repair.LostLogMarker;
import io.binnacle.backend.raft.peer.repair.MemberFiles;
import io.binnacle.backend.raft.peer.repair.QuorumProbe;
import io.binnacle.spi.PeerNetwork;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageProblem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.ratis.server.RaftServer;

/// This server's member of the Raft group. Creates and connects its parts. Thread-safe.
public final class RaftMember {
  /// The default of [MemberSettings#electionTimeout].
  public static final Duration ELECTION_TIMEOUT = Duration.ofMillis(900);

  private final RaftCore core;
  private final MemberRequests requests;
  private final Replication replication;
  private final Participation participation;
  private final MemberMaintenance maintenance;
  private final MemberDiagnostics diagnostics;
  private final MemberLifecycle lifecycle;

  /// Repairs the directory if necessary, and creates a member that is not started yet.
  ///
  /// @param directory the directory of the member's log and snapshots
  /// @param network the network to the other members; empty for a single member, which opens no
  ///   socket
  /// @param whenFailed called when the member has failed and can no longer be used
  /// @param whenWaiting called with the reason when the repair waits for the other members
  public RaftMember(
      Path directory,
      MemberSettings settings,
      MemberIo platform,
      Optional<PeerNetwork> network,
      BiConsumer<String, Throwable> whenFailed,
      MemberMeters meters,
      Consumer<StorageProblem> whenWaiting)
      throws IOException, SpiException, InterruptedException {
    MemberFailure failure = new MemberFailure(directory, whenFailed);
    RejectionMarker.checkNone(directory);
    Optional<QuorumProbe> probe =
        network.map(
            others ->
                new QuorumProbe(
                    others,
                    platform.transport(),
                    settings.quorumTimeout(),
                    failure::rejectStartup,
                    whenWaiting));
    MemberFiles files =
        MemberFiles.open(
            directory,
            probe,
            platform.disk(),
            meters.unprefixed(),
            InstantSource.system(),
            failure::fail);
    core = new RaftCore(files, failure, settings, platform.transport(), network, meters);
    requests = new MemberRequests(core, settings, platform.workload());
    meters.register(core.status(), core.applied(), requests.batcher());
    replication = Replication.of(core);
    participation = Participation.of(core, requests, replication.catchUp());
    maintenance =
        new MemberMaintenance(
            core,
            settings,
            requests.proposer(),
            replication.calls().gate(),
            participation::hasCaughtUp,
            meters);
    diagnostics =
        new MemberDiagnostics(
            core,
            settings,
            requests.barrier(),
            replication,
            participation,
            maintenance.diskSpace());
    Optional<PeerCommunication> peers = listenToPeers(settings, meters);
    lifecycle =
        new MemberLifecycle(
            core,
            settings,
            listenToStateMachine(peers),
            requests,
            maintenance,
            diagnostics.corruptionChecker(),
            replication.snapshots(),
            peers);
  }

  /// @return empty for a member without a network
  private Optional<PeerCommunication> listenToPeers(MemberSettings settings, MemberMeters meters)
      throws IOException {
    if (core.channel().isEmpty()) {
      return Optional.empty();
    }
    PeerChannel channel = core.channel().get();
    LeaderFailureDetector leaderFailures =
        new LeaderFailureDetector(
            replication.calls().gate(), core.division(), core.status(), core.connections());
    return Optional.of(
        new PeerCommunication(
            channel
                .transport()
                .listen(
                    channel.handshake(),
                    channel.directory(),
                    callHandler(settings),
                    meters.traffic(),
                    leaderFailures::onConnectionEnded),
            new ConnectionKeeper(core.status(), core.connections(), diagnostics.health(), meters),
            leaderFailures,
            participation.startup().orElseThrow(),
            new PeerDiscovery(
                channel.self(),
                channel.network().peerAddresses(),
                core.members(),
                channel.directory(),
                core.connections(),
                core.status(),
                core.failure()::reportRejected),
            core.failure()));
  }

  private PeerCallHandler callHandler(MemberSettings settings) {
    return new PeerCallHandler(
        replication.calls(),
        replication.snapshots(),
        requests.batcher(),
        core.waitingFollowers(),
        requests.readIndex(),
        requests.leases(),
        participation.coordinator(),
        participation.client(),
        diagnostics.corruptionChecker(),
        participation.releases(),
        diagnostics.reports(),
        new JoinSpaceEstimator(core.machine(), settings.limits()),
        new LostLogMarker(core.groupDirectory()),
        core.failure());
  }

  private StateMachineListener listenToStateMachine(Optional<PeerCommunication> peers) {
    StateMachineListener listener =
        new StateMachineListener(
            requests.batcher(),
            requests.leases(),
            core.members(),
            core.files().metadata(),
            core.failure(),
            core.applied(),
            core.status()::commitIndex,
            replication.lag(),
            requests.leaderCalls(),
            peers.isPresent(),
            removed -> peers.ifPresent(others -> others.disconnect(removed)));
    core.machine().setListener(listener);
    return listener;
  }

  /// Starts the member, and returns when it can serve requests. A member of a cluster that finds no
  /// leader serves reads that may be stale until there is one.
  public void start() throws IOException, InterruptedException, StorageException {
    lifecycle.start();
  }

  public void close() throws IOException {
    lifecycle.close();
  }

  /// Waits while the next entry of the log is being written or applied.
  public void awaitProgress() throws InterruptedException {
    replication.progress().await();
  }

  /// A stalled member leads only if it is the only voter.
  public void setStalled(boolean isStalled) {
    core.setStalled(isStalled);
  }

  RaftServer.Division division() {
    return core.division();
  }

  public StoreStateMachine stateMachine() {
    return core.machine().store();
  }

  public MemberRequests requests() {
    return requests;
  }

  public MemberMaintenance maintenance() {
    return maintenance;
  }

  public MemberDiagnostics diagnostics() {
    return diagnostics;
  }

  public MembershipClient membership() {
    return participation.client();
  }

  public MemberReleases releases() {
    return participation.releases();
  }

  /// Returns the cluster's id.
  public UUID cluster() {
    return core.identity().cluster();
  }

  /// Returns the configured name of this member.
  public String name() {
    return core.name();
  }

  /// Returns the name of the leader, when there is one.
  public Optional<String> leader() {
    return core.status().leader().map(core.members()::name);
  }

  public boolean isOnlyVoter() {
    return core.status().isOnlyVoter();
  }

  public boolean isLeader() {
    return core.status().isLeader();
  }
}
