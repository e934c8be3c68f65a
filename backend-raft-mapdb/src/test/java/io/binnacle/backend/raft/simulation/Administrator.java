package io.binnacle.backend.raft.simulation;

import io.binnacle.backend.raft.peer.RaftMember;
import io.binnacle.backend.raft.peer.membership.MemberChange;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import io.binnacle.spi.storage.StorageException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/// Changes the members of a simulated cluster, one change at a time. Used by the schedule's thread.
final class Administrator {
  private static final int MAX_SERVERS = 5;

  private final SimulatedCluster cluster;
  private final Clients clients;
  private final Random random;
  private final Trace trace;
  private Optional<Change> running = Optional.empty();

  private record Change(MemberProcess process, Thread thread) {}

  Administrator(SimulatedCluster cluster, Clients clients, Random random, Trace trace) {
    this.cluster = cluster;
    this.clients = clients;
    this.random = random;
    this.trace = trace;
  }

  boolean isBusy() {
    running
        .filter(change -> change.process().hasCrashed())
        .ifPresent(change -> change.thread().interrupt());
    return running.filter(change -> change.thread().isAlive()).isPresent()
        || cluster.isAnyJoining()
        || cluster.network().hasMembershipCalls();
  }

  /// Starts another server, if there is a leader and no change is in progress.
  void addServer() {
    Optional<RaftMember> leader = cluster.leader().flatMap(MemberProcess::member);
    if (leader.isPresent() && !isBusy() && cluster.processes().size() < MAX_SERVERS) {
      if (random.nextInt(3) == 0) {
        // The new member then gets a snapshot instead of the whole log.
        leader.get().maintenance().snapshot();
      }
      cluster.join(leader.get().cluster(), /* learner= */ random.nextInt(4) == 0);
    }
  }

  /// Begins a random change, if there is a leader and no change is in progress.
  void changeMembers() throws IOException {
    Optional<MemberProcess> leader = cluster.leader();
    Optional<RaftStatus> status = leader.flatMap(SimulatedCluster::status);
    if (isBusy() || status.isEmpty()) {
      return;
    }
    List<MemberProcess> servers = cluster.processes();
    MemberProcess server = servers.get(random.nextInt(servers.size()));
    Optional<MemberProcess> learner =
        servers.stream().filter(other -> !status.get().isVoter(other.id())).findFirst();
    int choice = random.nextInt(10);
    if (learner.isPresent() && choice < 5) {
      request(leader.get(), new MemberChange.Promote(learner.get().name()));
    } else if (choice >= servers.size() + 4) {
      addServer();
    } else if (choice == 0) {
      request(leader.get(), new MemberChange.TransferLeadership(server.name()));
    } else if (choice == 1) {
      damageIfRepairable(leader.get(), status.get(), server);
    } else {
      request(leader.get(), new MemberChange.Remove(server.name()));
    }
  }

  private void request(MemberProcess leader, MemberChange change) {
    trace.add(leader + " is asked for " + change);
    Runnable request =
        () -> {
          try {
            Optional<RaftMember> member = leader.member();
            if (member.isPresent()) {
              member.get().membership().change(change);
              trace.add(change + " is done");
            }
          } catch (StorageException | IOException e) {
            trace.add(change + " has failed: " + e.getMessage());
          }
        };
    running = Optional.of(new Change(leader, Thread.startVirtualThread(request)));
  }

  /// The others must be a majority, also in any configuration that an earlier change may still
  /// bring. After a new write, no such configuration is left outside the leader's log.
  private void damageIfRepairable(MemberProcess leader, RaftStatus status, MemberProcess server)
      throws IOException {
    long term = status.term();
    if (leader.member().filter(member -> clients.write(leader, member)).isPresent()
        && status.term() == term
        && status.voterGroups().size() == 1
        && status.voters().size() >= 3
        && status.isVoter(server.id())) {
      cluster.damage(server);
    }
  }
}
