package io.binnacle.cluster.formation;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// A cluster, as one of its servers knows it. Servers send it to each other, and store it in their
/// [ClusterStateFile].
///
/// @param id empty after a restore, until the store has started
/// @param revision without a quorum, the last one that the server has seen
/// @param members by their names
/// @param founders the member IDs of the servers that have created the cluster together
public record ClusterState(
    String id,
    Origin origin,
    boolean hasQuorum,
    long revision,
    Map<String, KnownMember> members,
    List<String> founders) {
  /// The same on all servers, so that two clusters agree on which one is the newer.
  static final Comparator<ClusterState> OLDEST_FIRST =
      Comparator.<ClusterState>comparingLong(cluster -> cluster.origin().createdMillis())
          .thenComparing(ClusterState::id);

  public ClusterState {
    members = Collections.unmodifiableMap(new TreeMap<>(members));
    founders = List.copyOf(founders);
  }

  /// How a cluster began. A restore and a recovery begin a new one.
  ///
  /// @param inheritedRevision that of the data with which it began; 0 if it began empty
  /// @param firstRevision the revision that this data was given
  /// @param isUnknown whether it may have been restored without a record, so that its revision says
  ///   little about its writes
  /// @param supersedes the ID of the cluster from which it was recovered; empty for none
  public record Origin(
      long createdMillis,
      long inheritedRevision,
      long firstRevision,
      boolean isUnknown,
      String supersedes) {
    /// @param isNew whether the store began empty at this start
    public static Origin unrecorded(Instant storeCreated, boolean isNew) {
      return new Origin(storeCreated.toEpochMilli(), 0, 0, /* isUnknown= */ !isNew, "");
    }
  }

  /// @param machine empty until the member has reported it
  public record KnownMember(
      String peerAddress, boolean voter, boolean reachable, Optional<Machine> machine) {}

  /// What only a member itself can find out. The others remember it for when it is down.
  ///
  /// @param api the address of its API, `host:port`
  /// @param volume that of its store
  /// @param replacedMillis when it took the place of a member of its name; 0 if it has not
  public record Machine(String api, DataVolume volume, long replacedMillis) {}

  Optional<KnownMember> member(String name) {
    return Optional.ofNullable(members.get(name));
  }

  Optional<Machine> machine(String name) {
    return member(name).flatMap(KnownMember::machine);
  }

  /// Returns when a member took the place of an earlier one of its name, to the second.
  public Optional<Instant> replacementTime(String name) {
    return machine(name)
        .filter(machine -> machine.replacedMillis() > 0)
        .map(
            machine ->
                Instant.ofEpochMilli(machine.replacedMillis()).truncatedTo(ChronoUnit.SECONDS));
  }

  /// Returns the state with which a server begins that joins this cluster as a voter.
  public ClusterState joinedBy(String name, String peerAddress, Machine machine) {
    Map<String, KnownMember> all = new TreeMap<>(members);
    all.put(
        name,
        new KnownMember(
            peerAddress, /* voter= */ true, /* reachable= */ true, Optional.of(machine)));
    return new ClusterState(id, origin, /* hasQuorum= */ false, /* revision= */ 0, all, List.of());
  }

  /// Whether this cluster serves, and not the other, when both have a quorum.
  boolean prevailsOver(ClusterState other) {
    if (origin.supersedes().equals(other.id) || other.origin.supersedes().equals(id)) {
      return origin.supersedes().equals(other.id);
    }
    return OLDEST_FIRST.compare(this, other) < 0;
  }

  /// Returns how many writes this cluster has after a revision of the data that it began with.
  long writesAfter(long fork) {
    return Math.max(0, origin.inheritedRevision() - fork)
        + Math.max(0, revision - Math.max(fork, origin.firstRevision()));
  }
}
