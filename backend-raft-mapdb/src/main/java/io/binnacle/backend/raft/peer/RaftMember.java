package io.binnacle.backend.raft.peer;

import io.binnacle.backend.raft.channel.Handshake;
import io.binnacle.backend.raft.channel.LocalProcess;
import io.binnacle.backend.raft.channel.NoPeerConnections;
import io.binnacle.backend.raft.channel.PeerConnections;
import io.binnacle.backend.raft.channel.PeerDirectory;
import io.binnacle.backend.raft.channel.PeerTransport;
import io.binnacle.backend.raft.machine.Operation;
import io.binnacle.backend.raft.machine.OperationId;
import io.binnacle.backend.raft.machine.Outcome;
import io.binnacle.backend.raft.machine.StoreStateMachine;
import io.binnacle.backend.raft.peer.apply.DiskSpaceGuard;
import io.binnacle.backend.raft.peer.apply.JoinSpaceEstimator;
import io.binnacle.backend.raft.peer.apply.LowDiskReclaimer;
import io.binnacle.backend.raft.peer.apply.RatisStateMachine;
import io.binnacle.backend.raft.peer.call.LeaderCalls;
import io.binnacle.backend.raft.peer.call.Proposer;
import io.binnacle.backend.raft.peer.health.StuckFollowerDetector;
import io.binnacle.backend.raft.peer.lease.LeaseManager;
import io.binnacle.backend.raft.peer.log.LogDirectory;
import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.backend.raft.peer.membership.CatchUpProgress;
import io.binnacle.backend.raft.peer.membership.Founders;
import io.binnacle.backend.raft.peer.membership.MemberAddressFile;
import io.binnacle.backend.raft.peer.membership.MemberIdentity;
import io.binnacle.backend.raft.peer.membership.MemberLookup;
import io.binnacle.backend.raft.peer.membership.MemberReleases;
import io.binnacle.backend.raft.peer.membership.MemberStartup;
import io.binnacle.backend.raft.peer.membership.MembershipClient;
import io.binnacle.backend.raft.peer.membership.MembershipCoordinator;
import io.binnacle.backend.raft.peer.membership.PeerDiscovery;
import io.binnacle.backend.raft.peer.membership.RejectionMarker;
import io.binnacle.backend.raft.peer.membership.RemovalDetector;
import io.binnacle.backend.raft.peer.proposal.ProposalBatcher;
import io.binnacle.backend.raft.peer.proposal.ProposalForwarder;
import io.binnacle.backend.raft.peer.proposal.RatisProposer;
import io.binnacle.backend.raft.peer.ratis.ElectionPause;
import io.binnacle.backend.raft.peer.ratis.LeaderFailureDetector;
import io.binnacle.backend.raft.peer.ratis.LogSyncReporter;
import io.binnacle.backend.raft.peer.ratis.RaftReconfiguration;
import io.binnacle.backend.raft.peer.ratis.RatisTransportType;
import io.binnacle.backend.raft.peer.ratis.ReadIndex;
import io.binnacle.backend.raft.peer.ratis.SnapshotChunkWriter;
import io.binnacle.backend.raft.peer.ratis.WaitingFollowers;
import io.binnacle.backend.raft.peer.read.ReadBarrier;
import io.binnacle.backend.raft.peer.repair.HistoryPurge;
import io.binnacle.backend.raft.peer.repair.LostLogMarker;
import io.binnacle.backend.raft.peer.repair.MemberFiles;
import io.binnacle.backend.raft.peer.repair.OnlineRepair;
import io.binnacle.backend.raft.peer.repair.QuorumProbe;
import io.binnacle.backend.raft.peer.repair.ScrubSchedule;
import io.binnacle.backend.raft.peer.repair.Scrubber;
import io.binnacle.backend.raft.peer.replication.RaftCallHandler;
import io.binnacle.backend.raft.peer.status.AppliedIndex;
import io.binnacle.backend.raft.peer.status.LeaderMonitor;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import io.binnacle.backend.raft.peer.status.ReplicationLag;
import io.binnacle.backend.raft.peer.transfer.ReceivedSnapshotFiles;
import io.binnacle.backend.raft.peer.transfer.SnapshotReceiver;
import io.binnacle.spi.PeerNetwork;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.FileProblem;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageProblem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/// This server's member of the Raft group. Creates and connects the parts of the member, and offers
/// the operations that the store needs. Thread-safe.
public final class RaftMember {
  /// The default of [MemberSettings#electionTimeout].
  public static final Duration ELECTION_TIMEOUT = Duration.ofMillis(900);

  private final String name;
  private final MemberIdentity identity;
  private final MemberFailure failure;
  private final MemberFiles files;
  private final DiskSpaceGuard space;
  private final Scrubber scrubber;
  private final RatisStateMachine stateMachine;
  private final MemberLookup members;
  private final RaftServer.Division division;
  private final RaftStatus status;
  private final LeaderMonitor leaderMonitor;
  private final ReplicationLag lag;
  private final ProposalBatcher batcher;
  private final ReadBarrier barrier;
  private final LeaseManager leases;
  private final MembershipClient membership;
  private final MemberReleases releases;
  private final CatchUpProgress catchUp;
  private final CorruptionChecker corruption;
  private final Optional<PeerCommunication> peers;
  private final MemberLifecycle lifecycle;
  private final LogProgress progress;
  private final MemberHealth condition;
  private final PeerConnections connections;
  private volatile boolean isStalled;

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
    LogLimits limits = settings.limits();
    InstantSource clock = InstantSource.system();
    failure = new MemberFailure(directory, whenFailed);
    RejectionMarker.checkNone(directory);
    name = MemberIdentity.name(network);
    files =
        MemberFiles.open(
            directory,
            network.map(
                others ->
                    new QuorumProbe(
                        others,
                        platform.transport(),
                        settings.quorumTimeout(),
                        failure::rejectStartup,
                        whenWaiting)),
            platform.disk(),
            meters.unprefixed(),
            clock,
            failure::fail);
    identity = files.metadata().identity();
    if (network.isPresent()) {
      network.get().setMemberId(identity.member());
    }
    MemberAddressFile addresses = files.metadata().addresses();
    LogDirectory logDirectory = files.log();
    RatisStateMachine machine =
        new RatisStateMachine(limits, logDirectory, files.reports(), failure::fail);
    files.startup().checkedSnapshot().ifPresent(machine::setCheckedSnapshot);
    stateMachine = machine;
    Founders founders = network.map(others -> Founders.of(others, identity)).orElse(Founders.NONE);
    members = new MemberLookup(() -> machine.store().registry(), addresses, founders);
    Optional<PeerChannel> channel =
        network.isEmpty()
            ? Optional.empty()
            : Optional.of(channel(network.get(), platform.transport(), addresses, meters));
    connections = channel.map(PeerChannel::connections).orElseGet(NoPeerConnections::new);
    WaitingFollowers waitingFollowers = new WaitingFollowers();
    LogSyncReporter.install(
        RaftGroupMemberId.valueOf(RaftPeerId.valueOf(identity.member()), identity.groupId()),
        meters::recordLogSync);
    RaftServer server =
        RatisServerFactory.create(
            directory,
            identity,
            founders,
            addresses.knowsOthers(identity.member()),
            settings,
            machine,
            RatisTransportType.parameters(
                new SilenceableConnections(
                    connections, () -> isStalled || failure.lostLog().isPresent()),
                waitingFollowers,
                machine.transfers(),
                logDirectory,
                files.reports()));
    division = server.getDivision(identity.groupId());

    status = new RaftStatus(division);
    leaderMonitor =
        new LeaderMonitor(
            status::leader,
            status::isOnlyVoter,
            () -> channel.map(this::unreachableMembers).orElse(List.of()));
    LeaderCalls leaderCalls = new LeaderCalls(connections, status::leader);
    AppliedIndex applied = new AppliedIndex();
    lag = new ReplicationLag(applied::get, status::commitIndex, System::nanoTime);
    batcher =
        new ProposalBatcher(
            status,
            new RatisProposer(division, identity.groupId(), status),
            new ProposalForwarder(status, leaderCalls),
            platform.workload());
    meters.register(status, applied, batcher);
    ReadIndex readIndex =
        new ReadIndex(
            status,
            connections,
            leaderCalls,
            () -> failure.lostLog().isEmpty(),
            settings.slowdown());
    barrier = new ReadBarrier(readIndex, applied);
    leases = new LeaseManager(machine::store, status, readIndex, applied, leaderCalls, batcher);
    corruption =
        new CorruptionChecker(
            settings.hashInterval(), machine::store, barrier, status, connections, members::name);

    Path group = identity.groupDirectory(directory);
    RaftCallHandler raft =
        new RaftCallHandler(
            server,
            logDirectory,
            status::flushIndex,
            files.metadata().lastIndex(),
            new ElectionPause(division)::update);
    ReceivedSnapshotFiles received = new ReceivedSnapshotFiles(group);
    SnapshotReceiver snapshots =
        new SnapshotReceiver(
            new SnapshotChunkWriter(raft::installSnapshot, received), received, applied::get);
    catchUp = new CatchUpProgress(snapshots, machine, applied);
    progress = new LogProgress(status, applied, () -> snapshotProgress().isPresent());
    MembershipCoordinator coordinator =
        new MembershipCoordinator(
            status,
            new RaftReconfiguration(server, division, status, machine.transfers()),
            connections,
            batcher,
            applied,
            members::registry);
    membership =
        new MembershipClient(status, coordinator, connections, barrier, failure::reason, catchUp);
    releases = new MemberReleases(name, status::others, members::name, connections);
    space = new DiskSpaceGuard(machine, limits, status::voters, connections::isConnected);
    condition =
        new MemberHealth(
            name,
            directory,
            failure,
            status,
            files.startup().rejoin(),
            this::hasCaughtUp,
            catchUp,
            new StuckFollowerDetector(applied::get, settings.slowdown()),
            space);
    PeerCallHandler calls =
        new PeerCallHandler(
            raft,
            snapshots,
            batcher,
            waitingFollowers,
            readIndex,
            leases,
            coordinator,
            membership,
            corruption,
            releases,
            space.reports(),
            new JoinSpaceEstimator(machine, limits),
            new LostLogMarker(group),
            failure);
    peers =
        channel.isEmpty()
            ? Optional.empty()
            : Optional.of(peerCommunication(channel.get(), addresses, calls, meters));

    StateMachineListener listener =
        new StateMachineListener(
            batcher,
            leases,
            members,
            files.metadata(),
            failure,
            applied,
            status::commitIndex,
            lag,
            leaderCalls,
            network.isPresent(),
            peers
                .<Consumer<String>>map(communication -> communication::disconnect)
                .orElse(removed -> {}));
    machine.setListener(listener);
    scrubber =
        new Scrubber(
            files,
            machine,
            division,
            raft.gate(),
            new OnlineRepair(machine, division, proposer(), files.damaged(), failure::fail),
            space,
            new ScrubSchedule(settings.scrubInterval(), clock, meters.unprefixed()),
            this::hasCaughtUp);
    lifecycle =
        new MemberLifecycle(
            files,
            settings,
            server,
            machine,
            status,
            listener,
            batcher,
            leases,
            leaderMonitor,
            new RemovalDetector(
                status,
                connections,
                () -> members.registry().members().keySet(),
                failure::reportStopped),
            scrubber,
            new LowDiskReclaimer(
                machine, division, space, proposer(), files.reports().problems(), limits),
            corruption,
            snapshots,
            connections,
            peers);
  }

  /// The parts that connect this member with the others. Ratis needs them, so they are created
  /// first.
  private record PeerChannel(
      PeerNetwork network,
      PeerTransport transport,
      LocalProcess self,
      Handshake handshake,
      PeerDirectory directory,
      PeerConnections connections) {}

  private PeerChannel channel(
      PeerNetwork network,
      PeerTransport transport,
      MemberAddressFile addresses,
      MemberMeters meters) {
    String address = network.advertisedAddress();
    LocalProcess self =
        new LocalProcess(
            identity.member(),
            address,
            addresses.hasMoved(identity.member(), address),
            () -> status.lastDurableIndex());
    Handshake handshake = new Handshake(network, identity.cluster(), self);
    PeerDirectory directory = new PeerDirectory(handshake, members, () -> status.commitIndexes());
    return new PeerChannel(
        network,
        transport,
        self,
        handshake,
        directory,
        transport.connect(handshake, directory, meters.traffic(), failure::reportRejected));
  }

  private List<String> unreachableMembers(PeerChannel channel) {
    return status.others().stream()
        .filter(id -> !channel.connections().isConnected(id))
        .map(
            id ->
                members.name(id)
                    + " at "
                    + channel.directory().address(id).orElse("an unknown address"))
        .sorted()
        .toList();
  }

  private PeerCommunication peerCommunication(
      PeerChannel channel, MemberAddressFile addresses, PeerCallHandler calls, MemberMeters meters)
      throws IOException {
    PeerNetwork network = channel.network();

    LeaderFailureDetector leaderFailures =
        new LeaderFailureDetector(calls.raft().gate(), division, status, connections);
    return new PeerCommunication(
        channel
            .transport()
            .listen(
                channel.handshake(),
                channel.directory(),
                calls,
                meters.traffic(),
                leaderFailures::onConnectionEnded),
        new ConnectionKeeper(status, connections, condition, meters),
        leaderFailures,
        new MemberStartup(
            network,
            identity,
            files.startup().rejoin(),
            addresses,
            status,
            membership,
            barrier,
            batcher,
            catchUp,
            members::registry),
        new PeerDiscovery(
            channel.self(),
            network.peerAddresses(),
            members,
            channel.directory(),
            connections,
            status,
            failure::reportRejected),
        failure);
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
    progress.await();
  }

  /// A stalled member leads only if it is the only voter.
  public void setStalled(boolean isStalled) {
    this.isStalled = isStalled;
  }

  RaftServer.Division division() {
    return division;
  }

  public StoreStateMachine stateMachine() {
    return stateMachine.store();
  }

  /// Proposes an operation if this member is the leader, otherwise forwards it to the leader.
  /// Returns the outcome when this member has applied the operation.
  public Outcome propose(Function<OperationId, Operation> operation, Deadline deadline)
      throws StorageException {
    return leaderMonitor.run(() -> batcher.propose(operation, deadline));
  }

  /// Waits until this member has applied everything that any member acknowledged before the call.
  public void awaitAcknowledged(Deadline deadline) throws StorageException {
    long _ = leaderMonitor.run(() -> barrier.await(deadline));
  }

  /// Returns the remaining time of a store lease by the leader's clock; empty when there is no such
  /// lease.
  public Optional<Duration> leaseTimeToLive(long leaseId) throws StorageException {
    return leaderMonitor.run(() -> leases.timeToLive(leaseId));
  }

  /// Renews a store lease for its full TTL, and returns the remaining time like [#leaseTimeToLive].
  public Optional<Duration> renewLease(long leaseId) throws StorageException {
    return leaderMonitor.run(() -> leases.renew(leaseId));
  }

  /// Starts a snapshot, unless no entry was applied since the last one.
  public void snapshot() {
    stateMachine.snapshot();
  }

  /// Replaces all log files and snapshots of this member by later ones.
  ///
  /// @throws StorageException `TIMEOUT` when a follower that is behind still needs them
  public void purgeHistory() throws StorageException {
    new HistoryPurge(proposer(), stateMachine).run();
    try {
      files.damaged().deleteAll();
    } catch (IOException e) {
      throw new StorageException(
          StorageException.Code.CORRUPT, "cannot delete the damaged files: " + e.getMessage(), e);
    }
  }

  private Proposer proposer() {
    return operation -> propose(operation, Deadline.usual());
  }

  public DiskSpaceGuard diskSpace() {
    return space;
  }

  public Scrubber scrubber() {
    return scrubber;
  }

  public List<FileProblem> fileProblems() {
    return files.damaged().problems();
  }

  public MembershipClient membership() {
    return membership;
  }

  public MemberReleases releases() {
    return releases;
  }

  /// Returns the cluster's id.
  public UUID cluster() {
    return identity.cluster();
  }

  /// Returns the configured name of this member.
  public String name() {
    return name;
  }

  /// Returns the name of the leader, when there is one.
  public Optional<String> leader() {
    return status.leader().map(members::name);
  }

  public boolean isOnlyVoter() {
    return status.isOnlyVoter();
  }

  public boolean isLeader() {
    return status.isLeader();
  }

  /// Returns whether this member is the leader or has caught up with the cluster since its start.
  public boolean hasCaughtUp() {
    return status.isLeader() || peers.map(others -> others.startup().hasCaughtUp()).orElse(false);
  }

  /// Describes the leader's snapshot that this member is receiving or loading, if there is one.
  public Optional<String> snapshotProgress() {
    return catchUp.snapshotProgress();
  }

  /// Returns how long this member has been behind the log entries that it knows to be committed.
  public Duration lag() {
    return lag.get();
  }

  /// Returns the difference between the members' data that this member has found.
  public Optional<StorageProblem> corruption() {
    return corruption.alarm();
  }

  /// Returns why this member is out of its cluster although it runs.
  public Optional<String> whyNotFollowing() {
    return condition.rejoining().or(condition::stuck).map(StorageProblem::message);
  }

  /// Returns why members cannot take part in the cluster, by their names.
  public Map<String, StorageProblem> memberProblems() {
    Map<String, Boolean> isConnected = new HashMap<>();
    for (String id : members.addresses().keySet()) {
      isConnected.merge(members.name(id), connections.isConnected(id), Boolean::logicalOr);
    }
    Map<String, StorageProblem> problems = new TreeMap<>(space.reports().problems(isConnected));
    condition.problem().ifPresent(problem -> problems.put(name, problem));
    return problems;
  }

  /// Returns the reason if this member has failed and no longer serves requests.
  public Optional<String> failure() {
    return failure.reason();
  }

  /// Returns the median duration of the last syncs of the log to the disk; zero before the first
  /// one.
  public Duration syncLatency() {
    return LogSyncReporter.median(
        RaftGroupMemberId.valueOf(RaftPeerId.valueOf(identity.member()), identity.groupId()));
  }
}
