package io.binnacle.backend.raft.peer;

import io.binnacle.backend.raft.channel.Handshake;
import io.binnacle.backend.raft.channel.LocalProcess;
import io.binnacle.backend.raft.channel.NoPeerConnections;
import io.binnacle.backend.raft.channel.PeerConnections;
import io.binnacle.backend.raft.channel.PeerDirectory;
import io.binnacle.backend.raft.channel.PeerTransport;
import io.binnacle.backend.raft.peer.apply.RatisStateMachine;
import io.binnacle.backend.raft.peer.membership.Founders;
import io.binnacle.backend.raft.peer.membership.MemberIdentity;
import io.binnacle.backend.raft.peer.membership.MemberLookup;
import io.binnacle.backend.raft.peer.ratis.LogSyncReporter;
import io.binnacle.backend.raft.peer.ratis.RatisTransportType;
import io.binnacle.backend.raft.peer.ratis.WaitingFollowers;
import io.binnacle.backend.raft.peer.repair.MemberFiles;
import io.binnacle.backend.raft.peer.status.AppliedIndex;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import io.binnacle.spi.PeerNetwork;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/// A member's files, its connections, and the Ratis server between them. All other parts of the
/// member build on these. Thread-safe.
final class RaftCore {
  private final String name;
  private final MemberFailure failure;
  private final MemberFiles files;
  private final RatisStateMachine machine;
  private final MemberLookup members;
  private final Optional<PeerChannel> channel;
  private final PeerConnections connections;
  private final RaftServer.Division division;
  private final RaftStatus status;
  private final WaitingFollowers waitingFollowers = new WaitingFollowers();
  private final AppliedIndex applied = new AppliedIndex();
  private volatile boolean isStalled;

  /// Starts nothing.
  ///
  /// @param network empty for a single member, which opens no socket
  RaftCore(
      MemberFiles files,
      MemberFailure failure,
      MemberSettings settings,
      PeerTransport transport,
      Optional<PeerNetwork> network,
      MemberMeters meters)
      throws IOException, SpiException {
    this.files = files;
    this.failure = failure;
    name = MemberIdentity.name(network);
    MemberIdentity identity = files.metadata().identity();
    if (network.isPresent()) {
      network.get().setMemberId(identity.member());
    }
    machine = new RatisStateMachine(settings.limits(), files.log(), files.reports(), failure::fail);
    files.startup().checkedSnapshot().ifPresent(machine::setCheckedSnapshot);
    Founders founders = network.map(others -> Founders.of(others, identity)).orElse(Founders.NONE);
    members =
        new MemberLookup(() -> machine.store().registry(), files.metadata().addresses(), founders);
    channel = network.map(others -> connect(others, transport, meters));
    connections = channel.map(PeerChannel::connections).orElseGet(NoPeerConnections::new);
    LogSyncReporter.install(
        RaftGroupMemberId.valueOf(RaftPeerId.valueOf(identity.member()), identity.groupId()),
        meters::recordLogSync);
    division = createServer(founders, settings).getDivision(identity.groupId());
    status = new RaftStatus(division);
  }

  /// The channel reads the status only when it opens a connection, which is after the start.
  private PeerChannel connect(PeerNetwork network, PeerTransport transport, MemberMeters meters) {
    String id = identity().member();
    String address = network.advertisedAddress();
    LocalProcess self =
        new LocalProcess(
            id,
            address,
            files.metadata().addresses().hasMoved(id, address),
            () -> status.lastDurableIndex());
    Handshake handshake = new Handshake(network, identity().cluster(), self);
    PeerDirectory directory = new PeerDirectory(handshake, members, () -> status.commitIndexes());
    return new PeerChannel(
        network,
        transport,
        self,
        handshake,
        directory,
        transport.connect(handshake, directory, meters.traffic(), failure::reportRejected));
  }

  private RaftServer createServer(Founders founders, MemberSettings settings) throws IOException {
    return RatisServerFactory.create(
        files.directory(),
        identity(),
        founders,
        files.metadata().addresses().knowsOthers(identity().member()),
        settings,
        machine,
        RatisTransportType.parameters(
            new SilenceableConnections(
                connections, () -> isStalled || failure.lostLog().isPresent()),
            waitingFollowers,
            machine.transfers(),
            files.log(),
            files.reports()));
  }

  void setStalled(boolean isStalled) {
    this.isStalled = isStalled;
  }

  /// Returns the other members without a connection, each with its address.
  List<String> unreachableMembers() {
    return status.others().stream()
        .filter(id -> channel.isPresent() && !connections.isConnected(id))
        .map(
            id ->
                members.name(id)
                    + " at "
                    + channel.get().directory().address(id).orElse("an unknown address"))
        .sorted()
        .toList();
  }

  MemberIdentity identity() {
    return files.metadata().identity();
  }

  /// The directory in which Ratis keeps the log and the snapshots.
  Path groupDirectory() {
    return identity().groupDirectory(files.directory());
  }

  RaftServer server() {
    return division.getRaftServer();
  }

  String name() {
    return name;
  }

  MemberFailure failure() {
    return failure;
  }

  MemberFiles files() {
    return files;
  }

  RatisStateMachine machine() {
    return machine;
  }

  MemberLookup members() {
    return members;
  }

  Optional<PeerChannel> channel() {
    return channel;
  }

  PeerConnections connections() {
    return connections;
  }

  RaftServer.Division division() {
    return division;
  }

  RaftStatus status() {
    return status;
  }

  WaitingFollowers waitingFollowers() {
    return waitingFollowers;
  }

  AppliedIndex applied() {
    return applied;
  }
}
