package io.binnacle.cluster.formation;

import io.binnacle.cluster.doctor.Check;
import io.binnacle.cluster.doctor.QuorumRemedy;
import io.binnacle.cluster.join.ListedServer;
import io.binnacle.spi.storage.StorageProblem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// What a server with data has found out about the other servers, at one moment.
///
/// @param own its cluster
/// @param states those of the listed servers, the members and the callers
record ClusterView(ThisServer self, ClusterState own, Map<ListedServer, ServerState> states) {
  List<SplitBrain> splitBrains() {
    List<ClusterSide> sides = ClusterSide.of(states);
    Map<ListedServer, ServerState.WithData> servers = new LinkedHashMap<>();
    sides.stream().filter(this::isOwn).forEach(side -> servers.putAll(side.servers()));
    // Its listed address may lead to a server of the other cluster.
    servers.putIfAbsent(
        self.listed(), new ServerState.WithData(self.name(), List.of(), 0, Optional.of(own)));
    return sides.stream()
        .filter(side -> !isOwn(side))
        .map(side -> new SplitBrain(self, new ClusterSide(own, servers), side))
        .toList();
  }

  private boolean isOwn(ClusterSide side) {
    return side.cluster().id().equals(own.id());
  }

  /// Returns why this server must not serve.
  Optional<String> fence() {
    return splitBrains().stream()
        .filter(SplitBrain::fencesSelf)
        .map(SplitBrain::whyFenced)
        .findFirst();
  }

  /// Returns why a restored server that is still alone cannot rule out that its old cluster serves.
  ///
  /// @param isEarly whether a cluster without a quorum may only be holding an election
  Optional<String> doubtAfterRestore(boolean isEarly) {
    if (own.origin().inheritedRevision() == 0 || own.members().size() > 1) {
      return Optional.empty();
    }
    return states.entrySet().stream()
        .filter(
            server ->
                self.servers().contains(server.getKey()) && !server.getKey().equals(self.listed()))
        .flatMap(
            server ->
                doubt(server.getValue(), isEarly).stream()
                    .map(
                        why ->
                            "this server was restored, and its old cluster may still run on %s: %s"
                                .formatted(server.getKey(), why)))
        .findFirst();
  }

  private Optional<String> doubt(ServerState state, boolean isEarly) {
    return switch (state) {
      // A backup has no cluster secret, so a restored server easily gets another one.
      case ServerState.Unknown unknown ->
          Optional.of(unknown.error()).filter(_ -> unknown.lacksSecret());
      case ServerState.WithData server when server.cluster().isEmpty() ->
          Optional.of("it has data, but does not tell of which cluster; stop it");
      case ServerState.WithData server ->
          server
              .cluster()
              .filter(cluster -> isEarly && !cluster.id().equals(own.id()))
              .map(_ -> "it may be electing a leader");
      case ServerState.WithoutData _ -> Optional.empty();
    };
  }

  /// Returns the members that seem to be down while another server runs in their place.
  Map<String, StorageProblem> memberProblems() {
    Map<String, StorageProblem> problems = new TreeMap<>();
    states.forEach(
        (server, state) -> {
          if (isMissingMember(server.name())) {
            problem(server, state).ifPresent(problem -> problems.put(server.name(), problem));
          }
        });
    return problems;
  }

  boolean isMissingMember(String name) {
    return own.member(name).filter(member -> !member.reachable()).isPresent();
  }

  private Optional<StorageProblem> problem(ListedServer server, ServerState state) {
    if (state instanceof ServerState.WithoutData waiting) {
      return Optional.of(
          StorageProblem.warning(
              QuorumRemedy.OTHER_DIRECTORY,
              waits(server, waiting),
              "if a mount has changed, start it on the data directory that it last used; otherwise"
                  + " provide what it waits for"));
    }
    if (state instanceof ServerState.Unknown unknown && unknown.lacksSecret()) {
      return Optional.of(
          StorageProblem.warning(
              "other-server",
              "member %s is unreachable, but a server runs at %s, which has no secret in common with this one"
                  .formatted(server.name(), server.api().text()),
              "run \"binnacle doctor\" there before you remove the member, because that server may"
                  + " have been restored from a backup"));
    }
    return ServerState.clusterOf(state)
        .filter(cluster -> !cluster.id().equals(own.id()))
        .map(
            cluster ->
                StorageProblem.critical(
                    QuorumRemedy.OTHER_DIRECTORY,
                    "server %s runs, but with the data of the cluster %s"
                        .formatted(server, cluster.id()),
                    "do not remove the member; follow the finding " + Check.SPLIT_BRAIN.id()));
  }

  static String waits(ListedServer server, ServerState.WithoutData state) {
    return "server %s runs without data, and waits for %s".formatted(server, state.waitsFor());
  }
}
