package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.hollownode.https.HttpsServer;
import io.binnacle.controllers.hollownode.https.HttpsServer.TlsSource;
import io.binnacle.controllers.hollownode.https.RequestHandler;
import io.binnacle.controllers.hollownode.tls.ServingTls;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/// The ports of the kubelet of all hollow nodes. Requests for a node's metrics do not name the
/// node, so each of the first nodes has a port of its own. Thread-safe.
final class KubeletPorts implements AutoCloseable {
  private static final int MAX_PORTS = 100;

  /// More could take the file descriptors that the API server in the same process needs.
  private static final int MAX_CONNECTIONS = 1000;

  private final String address;
  private final HttpsServer server;
  private final List<Integer> ports;
  private volatile boolean isOpen = true;

  private KubeletPorts(String address, HttpsServer server) {
    this.address = address;
    this.server = server;
    this.ports = server.ports();
  }

  /// Begins to listen.
  static KubeletPorts open(
      HollowNodesSettings settings, RequestHandler kubelet, Path serverKeys, Clock clock)
      throws SpiException {
    // Not the time of the first connection, by which a test may have advanced the clock.
    Instant started = clock.instant();
    TlsSource tls = () -> ServingTls.create(settings.address(), serverKeys, started);
    int count = settings.port() == 0 ? Math.clamp(settings.count(), 1, MAX_PORTS) : 1;
    List<Integer> ports = Collections.nCopies(count, settings.port());
    return new KubeletPorts(
        settings.address(),
        HttpsServer.start(settings.address(), ports, tls, kubelet, MAX_CONNECTIONS));
  }

  /// Returns the address at which the kubelet of a node listens.
  KubeletAddress of(String node) {
    int number = HollowNodes.index(node).orElseGet(node::hashCode);
    return new KubeletAddress(address, ports.get(Math.floorMod(number, ports.size())));
  }

  boolean includes(String host, int port) {
    return isOpen && host.equals(address) && ports.contains(port);
  }

  @Override
  public void close() {
    isOpen = false;
    server.close();
  }
}
