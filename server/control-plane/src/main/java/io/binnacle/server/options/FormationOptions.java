package io.binnacle.server.options;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.cluster.formation.DataVolume;
import io.binnacle.cluster.formation.ThisServer;
import io.binnacle.cluster.join.ListedServer;
import io.binnacle.tls.PeerSettings;
import java.nio.file.Path;
import java.util.List;

/// How a server finds the others, and proves that it belongs to them.
///
/// @param secretFile the file of `--cluster-secret-file`; need not exist
/// @param servers those of `--servers`, sorted by name: none, or this server among them
public record FormationOptions(Path secretFile, List<ListedServer> servers) {
  public FormationOptions {
    servers = List.copyOf(servers);
  }

  /// @param port that of this server's API
  /// @param store the directory of its store
  public ThisServer thisServer(PeerSettings peers, int port, Path store) {
    ListedServer listed =
        servers.stream()
            .filter(server -> server.name().equals(peers.name()))
            .findFirst()
            .orElse(new ListedServer(peers.name(), new HostAndPort(peers.advertisedHost(), port)));
    return new ThisServer(listed, peers.advertised(), DataVolume.of(store), servers);
  }
}
