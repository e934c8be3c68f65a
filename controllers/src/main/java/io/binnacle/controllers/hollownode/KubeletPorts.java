package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.hollownode.https.HttpsListener;
import io.binnacle.controllers.hollownode.https.RequestHandler;
import io.binnacle.controllers.hollownode.tls.ServingTls;
import io.binnacle.controllers.meta.ConcurrentCalls;
import io.binnacle.spi.SpiException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import javax.net.ssl.SSLContext;

/// The ports of the kubelet of all hollow nodes. Requests for a node's metrics do not name the
/// node, so each of the first nodes has a port of its own. Thread-safe.
final class KubeletPorts implements AutoCloseable {
  private static final int MAX_PORTS = 100;

  /// More could take the file descriptors that the API server in the same process needs.
  private static final int MAX_CONNECTIONS = 1000;

  private final String address;
  private final List<HttpsListener> listeners;

  private KubeletPorts(String address, List<HttpsListener> listeners) {
    this.address = address;
    this.listeners = List.copyOf(listeners);
  }

  /// Begins to listen.
  static KubeletPorts open(HollowNodesSettings settings, RequestHandler kubelet, Clock clock)
      throws SpiException {
    SSLContext tls = ServingTls.create(settings.address(), clock);
    int count = settings.port() == 0 ? Math.clamp(settings.count(), 1, MAX_PORTS) : 1;
    Semaphore connections = new Semaphore(MAX_CONNECTIONS);
    List<HttpsListener> listeners = new ArrayList<>();
    try {
      while (listeners.size() < count) {
        listeners.add(
            HttpsListener.open(settings.address(), settings.port(), tls, kubelet, connections));
      }
    } catch (SpiException e) {
      listeners.forEach(HttpsListener::close);
      throw e;
    }
    return new KubeletPorts(settings.address(), listeners);
  }

  /// Returns the address at which the kubelet of a node listens.
  KubeletAddress of(String node) {
    int number = HollowNode.index(node).orElseGet(node::hashCode);
    return new KubeletAddress(
        address, listeners.get(Math.floorMod(number, listeners.size())).port());
  }

  @Override
  public void close() {
    try {
      var _ = ConcurrentCalls.forEach(listeners, HttpsListener::close);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
