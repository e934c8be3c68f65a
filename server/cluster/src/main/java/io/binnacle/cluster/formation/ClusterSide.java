package io.binnacle.cluster.formation;

import io.binnacle.cluster.join.ListedServer;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The responding servers of one cluster.
///
/// @param cluster as the server knows it that is best informed
public record ClusterSide(ClusterState cluster, Map<ListedServer, ServerState.WithData> servers) {
  private static final Comparator<ClusterState> BEST_INFORMED =
      Comparator.comparing(ClusterState::hasQuorum).thenComparingLong(ClusterState::revision);

  /// Groups the servers by their clusters, the oldest first.
  public static List<ClusterSide> of(Map<ListedServer, ServerState> states) {
    Map<String, Map<ListedServer, ServerState.WithData>> byCluster = new TreeMap<>();
    states.forEach(
        (server, state) -> {
          if (state instanceof ServerState.WithData member && member.cluster().isPresent()) {
            byCluster
                .computeIfAbsent(member.cluster().get().id(), _ -> new LinkedHashMap<>())
                .put(server, member);
          }
        });
    return byCluster.values().stream()
        .map(servers -> new ClusterSide(views(servers).max(BEST_INFORMED).orElseThrow(), servers))
        .sorted(Comparator.comparing(ClusterSide::cluster, ClusterState.OLDEST_FIRST))
        .toList();
  }

  private static Stream<ClusterState> views(Map<ListedServer, ServerState.WithData> servers) {
    return servers.values().stream().flatMap(server -> server.cluster().stream());
  }

  /// Returns the cluster as each of the servers knows it.
  Stream<ClusterState> views() {
    return views(servers);
  }

  /// Returns the servers with their addresses, since two clusters can have the same names.
  String names() {
    return servers.keySet().stream()
        .map(ListedServer::toString)
        .sorted()
        .collect(Collectors.joining(", "));
  }

  String describe() {
    return "%s on %s (%s, revision %s%d)"
        .formatted(
            cluster.id(),
            names(),
            cluster.hasQuorum() ? "has a quorum" : "no quorum",
            cluster.hasQuorum() ? "" : "at least ",
            cluster.revision());
  }
}
