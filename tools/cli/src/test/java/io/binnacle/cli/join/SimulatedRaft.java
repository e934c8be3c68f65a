package io.binnacle.cli.join;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// What the members of one Raft cluster agree on. A write is on all members of the quorum at once.
final class SimulatedRaft {
  final String id;

  /// The names of the acknowledged writes, with those that it was restored with.
  final List<String> writes;

  /// By their member IDs.
  final Map<String, Voter> voters = new TreeMap<>();

  final Set<String> removed = new HashSet<>();

  /// The last second in which each member was part of a quorum.
  final Map<String, Long> lastInQuorum = new HashMap<>();

  /// The cluster from whose backup or member this one was created.
  final Optional<SimulatedRaft> source;

  final long revisionBump;

  /// Whether `recover` has made a successor, which rejects this cluster's members.
  boolean isSuperseded;

  boolean isElecting;

  record Voter(String name, String peerAddress) {}

  SimulatedRaft(String id, Optional<SimulatedRaft> source, List<String> writes, long revisionBump) {
    this.id = id;
    this.source = source;
    this.writes = new ArrayList<>(writes);
    this.revisionBump = revisionBump;
  }

  Optional<String> idOf(String name) {
    return voters.keySet().stream().filter(member -> voter(member).name().equals(name)).findAny();
  }

  Voter voter(String member) {
    return Objects.requireNonNull(voters.get(member));
  }

  void remove(String member) {
    voters.remove(member);
    removed.add(member);
  }

  /// The store on one disk.
  final class Replica {
    final String member;
    final Instant created;
    int applied;

    /// The voters as of its last contact with a quorum.
    Map<String, Voter> known = Map.of();

    /// Whether another member has told it of its removal, so that it does not start again.
    boolean isRejected;

    Replica(String member, Instant created) {
      this.member = member;
      this.created = created;
    }

    SimulatedRaft raft() {
      return SimulatedRaft.this;
    }

    boolean isVoter() {
      return voters.containsKey(member);
    }

    void catchUp() {
      applied = writes.size();
      known = Map.copyOf(voters);
    }
  }
}
