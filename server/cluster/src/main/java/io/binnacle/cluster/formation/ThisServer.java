package io.binnacle.cluster.formation;

import io.binnacle.cluster.join.ListedServer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// What a server that has the cluster secret knows of itself before it has asked anybody.
///
/// @param listed its name, and the address at which others reach its API
/// @param peerAddress the address at which members reach it, `host:port`
/// @param volume that of its store
/// @param servers those of `--servers`, sorted by name: none, or this one among them
public record ThisServer(
    ListedServer listed, String peerAddress, DataVolume volume, List<ListedServer> servers) {
  public ThisServer {
    servers = List.copyOf(servers);
  }

  public String name() {
    return listed.name();
  }

  /// @param cluster the ID of the cluster whose data this server has; empty for none
  /// @param callbacks the servers that it calls only because they have called it
  public Callers.Caller asCaller(String cluster, Collection<ListedServer> callbacks) {
    return new Callers.Caller(
        name(),
        listed.api().text(),
        cluster,
        callbacks.stream().map(ListedServer::toString).toList());
  }

  public ClusterState.Machine machine(long replacedMillis) {
    return new ClusterState.Machine(listed.api().text(), volume, replacedMillis);
  }

  Optional<ListedServer> item(String name) {
    return servers.stream().filter(server -> server.name().equals(name)).findFirst();
  }
}
