package io.binnacle.tls;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.spi.Entrance;
import java.net.InetSocketAddress;
import java.util.List;

/// The settings of a server for the network between members.
///
/// @param name the server's name, unique in the cluster
/// @param listen the address and port to listen on for peers
/// @param advertisedHost the name or address at which peers reach this server
/// @param entrance how the server joins or begins the cluster
/// @param peerAddresses further addresses at which to look for peers, as `host:port`
public record PeerSettings(
    String name,
    InetSocketAddress listen,
    String advertisedHost,
    Entrance entrance,
    List<String> peerAddresses) {

  public PeerSettings {
    peerAddresses = List.copyOf(peerAddresses);
  }

  public PeerSettings(
      String name, InetSocketAddress listen, String advertisedHost, Entrance entrance) {
    this(name, listen, advertisedHost, entrance, List.of());
  }

  /// Returns the same settings with another way to join or begin the cluster.
  public PeerSettings withEntrance(Entrance entrance) {
    return new PeerSettings(name, listen, advertisedHost, entrance, peerAddresses);
  }

  /// Returns the address at which peers reach this server, `host:port`.
  public String advertised() {
    return HostAndPort.join(advertisedHost, listen.getPort());
  }
}
