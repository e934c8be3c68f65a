package io.binnacle.cli.join;

import io.binnacle.cluster.join.ListedServer;
import io.binnacle.spi.storage.Membership;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What must hold in a [SimulatedSite], stated from what really is there. Each failure begins with
/// the name of its rule.
final class FormationRules {
  /// How long servers that can talk may take to notice each other.
  private static final int NOTICE_SECONDS = 5;

  /// The same for a server that is not called, and has to find that its member has changed.
  private static final int POLL_SECONDS = 15;

  private final SimulatedSite site;

  /// Since when each pair of servers has been ready in different clusters.
  private final Map<List<SimulatedServer>, Long> splitSince = new HashMap<>();

  private long lastChange;
  private long lastReconnection;

  FormationRules(SimulatedSite site) {
    this.site = site;
  }

  static void require(boolean holds, String rule, Object detail) {
    if (!holds) {
      throw new AssertionError(rule + ": " + detail);
    }
  }

  /// Notes that a quorum may have changed under running servers.
  void noteChange() {
    lastChange = site.now();
  }

  /// Notes that servers may reach others now.
  void noteReconnection() {
    lastReconnection = site.now();
  }

  void checkReadyServers() {
    for (SimulatedServer one : site.servers) {
      for (SimulatedServer other : site.servers) {
        List<SimulatedServer> pair = List.of(one, other);
        if (isSplit(one, other)) {
          long since = splitSince.computeIfAbsent(pair, _ -> site.now());
          int limit = other.list.contains(one.item()) ? NOTICE_SECONDS : POLL_SECONDS;
          require(site.now() - since <= limit, "two ready clusters", pair);
        } else {
          splitSince.remove(pair);
        }
        // Nothing has changed since its start, so it has no excuse to be ready even once.
        if (isBesideSource(one, other) && one.startedAt > lastChange) {
          require(!one.isReady(), "restored beside its cluster", pair);
        }
      }
    }
  }

  private static boolean isSplit(SimulatedServer one, SimulatedServer other) {
    boolean expectsOther = one.list.contains(other.item()) && other.list.contains(one.item());
    return (expectsOther || (one.list.contains(other.item()) && isRestoredFrom(one, other)))
        && one.talksTo(other)
        && one.isReady()
        && other.isReady()
        && !one.raft().equals(other.raft());
  }

  private static boolean isRestoredFrom(SimulatedServer one, SimulatedServer other) {
    return other.raft().isPresent() && one.raft().flatMap(raft -> raft.source).equals(other.raft());
  }

  private static boolean isBesideSource(SimulatedServer one, SimulatedServer other) {
    return isRestoredFrom(one, other)
        && one.raft().orElseThrow().voters.size() == 1
        && one.list.contains(other.item())
        && one.reaches(other)
        && other.isReady();
  }

  void checkFounding(SimulatedServer creator) {
    for (ListedServer item : creator.list) {
      SimulatedServer founder = site.at(item).orElseThrow();
      for (SimulatedServer member : site.servers) {
        boolean calls =
            member.calledPeers().contains(founder)
                || (member.list.contains(item) && member.talksTo(founder));
        boolean hadTime =
            site.now() - Math.max(member.startedAt, lastReconnection) > NOTICE_SECONDS;
        require(
            member.store().isEmpty()
                || !(creator.list.contains(member.item()) || (calls && hadTime)),
            "second cluster",
            creator + " has created one beside " + member);
      }
    }
  }

  void checkAdmission(SimulatedServer joiner, SimulatedRaft raft) {
    site.note(joiner + " joins " + raft.id);
    for (ListedServer item : joiner.list) {
      Optional<SimulatedRaft> seen =
          site.at(item).filter(joiner::talksTo).flatMap(SimulatedServer::raft);
      require(seen.filter(other -> !other.equals(raft)).isEmpty(), "joined one of two", joiner);
    }
    Optional<String> namesake = raft.idOf(joiner.name);
    Optional<SimulatedServer> home = namesake.map(id -> machineOf(raft.voter(id)));
    if (home.equals(Optional.of(joiner))) {
      boolean isOnVolume =
          joiner.volume.replica.filter(own -> own.member.equals(namesake.get())).isPresent();
      require(
          joiner.isMounted || !isOnVolume || !site.showsMounts || !wasSeen(joiner.volume),
          "replaced for a mount",
          joiner);
      return;
    }
    for (SimulatedRaft.Voter voter : raft.voters.values()) {
      SimulatedServer machine = machineOf(voter);
      boolean isListed =
          joiner.list.contains(machine.item())
              || (!isUp(raft, voter, joiner)
                  && joiner.list.stream().anyMatch(item -> item.name().equals(voter.name())));
      require(voter.name().equals(joiner.name) || isListed, "stray voter", joiner);
      require(
          home.isPresent() || isUp(raft, voter, joiner), "voter added while one is down", joiner);
    }
    if (home.isPresent()) {
      require(
          site.now() - raft.lastInQuorum.getOrDefault(namesake.orElseThrow(), 0L)
              >= Membership.REPLACEMENT_DELAY.toSeconds(),
          "evicted by a namesake",
          home.get());
    }
  }

  private static boolean wasSeen(SimulatedServer.Disk disk) {
    return disk.secondsHeard > NOTICE_SECONDS;
  }

  private boolean isUp(SimulatedRaft raft, SimulatedRaft.Voter voter, SimulatedServer from) {
    return site.running(raft, raft.idOf(voter.name()).orElseThrow())
        .filter(from::reaches)
        .isPresent();
  }

  private SimulatedServer machineOf(SimulatedRaft.Voter voter) {
    return site.servers.stream()
        .filter(server -> server.peerAddress().equals(voter.peerAddress()))
        .findAny()
        .orElseThrow();
  }
}
