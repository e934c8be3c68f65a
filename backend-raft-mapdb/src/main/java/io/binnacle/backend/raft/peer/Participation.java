package io.binnacle.backend.raft.peer;

import io.binnacle.backend.raft.channel.PeerConnections;
import io.binnacle.backend.raft.peer.membership.CatchUpProgress;
import io.binnacle.backend.raft.peer.membership.MemberReleases;
import io.binnacle.backend.raft.peer.membership.MemberStartup;
import io.binnacle.backend.raft.peer.membership.MembershipClient;
import io.binnacle.backend.raft.peer.membership.MembershipCoordinator;
import io.binnacle.backend.raft.peer.ratis.RaftReconfiguration;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import java.util.Optional;

/// The parts with which a member enters its cluster, and lists and changes the members.
///
/// @param startup empty for a member without a network
record Participation(
    RaftStatus status,
    MembershipCoordinator coordinator,
    MembershipClient client,
    MemberReleases releases,
    Optional<MemberStartup> startup) {

  static Participation of(RaftCore core, MemberRequests requests, CatchUpProgress catchUp) {
    RaftStatus status = core.status();
    PeerConnections connections = core.connections();
    MembershipCoordinator coordinator =
        new MembershipCoordinator(
            status,
            new RaftReconfiguration(
                core.server(), core.division(), status, core.machine().transfers()),
            connections,
            requests.batcher(),
            core.applied(),
            core.members()::registry);
    MembershipClient client =
        new MembershipClient(
            status, coordinator, connections, requests.barrier(), core.failure()::reason, catchUp);
    return new Participation(
        status,
        coordinator,
        client,
        new MemberReleases(core.name(), status::others, core.members()::name, connections),
        core.channel()
            .map(
                channel ->
                    new MemberStartup(
                        channel.network(),
                        core.identity(),
                        core.files().startup().rejoin(),
                        core.files().metadata().addresses(),
                        status,
                        client,
                        requests.barrier(),
                        requests.batcher(),
                        catchUp,
                        core.members()::registry)));
  }

  boolean hasCaughtUp() {
    return status.isLeader() || startup.map(MemberStartup::hasCaughtUp).orElse(false);
  }
}
