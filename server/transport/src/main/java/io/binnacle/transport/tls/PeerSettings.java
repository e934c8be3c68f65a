package io.binnacle.transport.tls;

import io.binnacle.spi.Entrance;
import java.net.InetSocketAddress;

/// The settings of a node for the network between members.
///
/// @param name the node's name, unique in the cluster
/// @param listen the address and port to listen on for peers
/// @param advertisedHost the name or address at which peers reach this node
/// @param entrance how the node joins or begins the cluster
public record PeerSettings(
    String name, InetSocketAddress listen, String advertisedHost, Entrance entrance) {

  /// Returns the same settings with another way to join or begin the cluster.
  public PeerSettings withEntrance(Entrance entrance) {
    return new PeerSettings(name, listen, advertisedHost, entrance);
  }

  /// Returns the address at which peers reach this node, `host:port`.
  public String advertised() {
    String host = advertisedHost.indexOf(':') >= 0 ? "[" + advertisedHost + "]" : advertisedHost;
    return host + ":" + listen.getPort();
  }
}
