package io.binnacle.benchmarks.compare;

import io.binnacle.spi.Entrance;
import io.binnacle.spi.PeerNetwork;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/// Connects members on one machine over the loopback interface; all use the same certificate. The
/// `entrance` determines whether a member creates the cluster or joins it.
record LoopbackNetwork(String name, int port, Entrance entrance, SSLContext tls)
    implements PeerNetwork {
  private static final String HOST = "127.0.0.1";

  /// Returns a port on which nothing listens.
  static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  static String address(int port) {
    return HOST + ":" + port;
  }

  @Override
  public InetSocketAddress listenAddress() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  @Override
  public String advertisedAddress() {
    return address(port);
  }

  @Override
  public String peerName(SSLSession session) throws SSLPeerUnverifiedException {
    return session.getPeerPrincipal().getName();
  }
}
