package io.binnacle.cluster.formation;

import io.binnacle.cluster.formation.ClusterState.KnownMember;
import io.binnacle.cluster.formation.ClusterState.Machine;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageHealth;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the [ClusterState] of a server with data, from its store, its file and the other members.
/// Thread-safe.
public final class OwnCluster {
  private static final Logger LOG = LoggerFactory.getLogger(OwnCluster.class);

  private final ThisServer self;
  private final StorageBackend storage;
  private final ClusterStateFile file;
  private final List<String> founders;
  private final Supplier<ClusterState.Origin> unrecorded;

  /// Guarded by this.
  private Optional<ClusterState> last;

  /// Guarded by `file`.
  private Optional<ClusterState> saved;

  /// @param founders the member IDs of the servers that have created the cluster together
  /// @param unrecorded how the cluster began, if neither the file nor another member knows it
  public OwnCluster(
      ThisServer self,
      StorageBackend storage,
      ClusterStateFile file,
      List<String> founders,
      Supplier<ClusterState.Origin> unrecorded) {
    this.self = self;
    this.storage = storage;
    this.file = file;
    this.founders = List.copyOf(founders);
    this.unrecorded = unrecorded;
    this.saved = file.read();
    this.last = saved;
  }

  /// Whether the store has started far enough to tell its cluster.
  boolean isKnown() {
    return !storeId().isEmpty();
  }

  private String storeId() {
    return storage.membership().map(Membership::cluster).orElse("");
  }

  /// Asks the members how they are, which can take seconds if one is down.
  Optional<ClusterState> refresh() {
    StorageHealth before = storage.health();
    try {
      List<Member> members = storage.membership().orElseThrow().members();
      return update(Optional.of(members), before);
    } catch (StorageException notOpen) {
      return update(Optional.empty(), StorageHealth.down(""));
    }
  }

  /// Returns the state with the members of the last [#refresh].
  Optional<ClusterState> current() {
    return update(Optional.empty(), storage.health());
  }

  private synchronized Optional<ClusterState> update(
      Optional<List<Member>> members, StorageHealth health) {
    String id = isKnown() ? storeId() : last.map(ClusterState::id).orElse("");
    if (id.isEmpty()) {
      return Optional.empty();
    }
    ClusterState before =
        last.filter(state -> state.id().isEmpty() || state.id().equals(id))
            // A recovery that was interrupted has left the former store.
            .filter(state -> !state.origin().supersedes().equals(id))
            .orElseGet(() -> firstState(id));
    boolean isCurrent = health.leader() && health.readable();
    Map<String, KnownMember> known =
        members.map(found -> merge(before, found, isCurrent)).orElse(before.members());
    last =
        Optional.of(
            new ClusterState(
                id,
                before.origin(),
                // A new cluster has a leader before it lists any member.
                isCurrent && known.containsKey(self.name()),
                Math.max(before.revision(), localRevision()),
                known,
                founders));
    return last;
  }

  private ClusterState firstState(String id) {
    return new ClusterState(id, unrecorded.get(), /* hasQuorum= */ false, 0, Map.of(), founders);
  }

  private long localRevision() {
    try {
      return storage.store().revision(Consistency.LOCAL);
    } catch (StorageException notOpen) {
      return 0;
    }
  }

  /// Without a quorum, the store's list may lack members that this server knew before its restart.
  private Map<String, KnownMember> merge(
      ClusterState before, List<Member> found, boolean isCurrent) {
    Map<String, KnownMember> members = new TreeMap<>();
    if (!isCurrent) {
      before
          .members()
          .forEach(
              (name, old) ->
                  members.put(
                      name,
                      new KnownMember(
                          old.peerAddress(),
                          old.voter(),
                          name.equals(self.name()),
                          old.machine())));
    }
    for (Member member : found) {
      Optional<Machine> machine = before.machine(member.id());
      if (member.id().equals(self.name())) {
        machine = Optional.of(self.machine(machine.map(Machine::replacedMillis).orElse(0L)));
      }
      members.put(
          member.id(),
          new KnownMember(
              member.address(), member.role() != Member.Role.LEARNER, member.reachable(), machine));
    }
    return members;
  }

  /// Takes over what other servers of the same cluster know better. The cluster must be known.
  synchronized ClusterState learnFrom(Collection<ServerState> states) {
    ClusterState own = current().orElseThrow();
    for (ServerState state : states) {
      if (state instanceof ServerState.WithData server
          && server.cluster().isPresent()
          && server.cluster().get().id().equals(own.id())) {
        own = combine(own, server.name(), server.cluster().get());
      }
    }
    last = Optional.of(own);
    return own;
  }

  private ClusterState combine(ClusterState own, String server, ClusterState theirs) {
    Map<String, KnownMember> members = new TreeMap<>(own.members());
    members.replaceAll(
        (name, member) ->
            new KnownMember(
                member.peerAddress(),
                member.voter(),
                member.reachable(),
                name.equals(server) && !name.equals(self.name())
                    ? theirs.machine(name).or(member::machine)
                    : member.machine().or(() -> theirs.machine(name))));
    boolean isOlder = theirs.origin().createdMillis() < own.origin().createdMillis();
    return new ClusterState(
        own.id(),
        isOlder ? theirs.origin() : own.origin(),
        own.hasQuorum(),
        own.revision(),
        members,
        own.founders());
  }

  void save() {
    synchronized (file) {
      Optional<ClusterState> state = current();
      if (state.isEmpty() || state.equals(saved)) {
        return;
      }
      try {
        file.write(state.get());
        saved = state;
      } catch (IOException e) {
        // The checks of the disk report the cause.
        LOG.atDebug().setCause(e).log("cannot save the state of the cluster; retrying");
      }
    }
  }
}
