package io.binnacle.tls;

import io.binnacle.testing.ReservedPorts;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ServerSocketFactory;

/// A port of the loopback address that serves each connection on a thread of its own. Once [#close]
/// has returned, all connections are closed and the port refuses new ones. Thread-safe.
public final class TestListener implements AutoCloseable {
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final AtomicInteger connections = new AtomicInteger();
  private final ServerSocket server;
  private final Handler handler;
  private final Thread acceptor;

  /// Serves a connection, which is closed afterwards.
  @FunctionalInterface
  public interface Handler {
    void serve(Socket client) throws IOException;
  }

  public TestListener(ServerSocketFactory sockets, Handler handler) throws IOException {
    this.server =
        sockets.createServerSocket(ReservedPorts.next(), 50, InetAddress.getLoopbackAddress());
    this.handler = handler;
    this.acceptor = Thread.ofVirtual().start(this::accept);
  }

  public int port() {
    return server.getLocalPort();
  }

  /// How many connections it has accepted.
  public int connections() {
    return connections.get();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = server.accept();
        // Otherwise each small write after the first waits 40 ms for a delayed ACK.
        client.setTcpNoDelay(true);
        connections.incrementAndGet();
        open.add(client);
        Thread.ofVirtual().start(() -> serve(client));
      }
    } catch (IOException closed) {
      // The test is over, or has stopped the server.
    }
  }

  private void serve(Socket client) {
    try (client) {
      handler.serve(client);
    } catch (IOException | IllegalStateException gone) {
      // The client has left, or refused the certificate.
    } finally {
      open.remove(client);
    }
  }

  /// Closes all connections, and goes on listening.
  public void hangUp() throws IOException {
    for (Socket client : open) {
      client.close();
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    // The kernel accepts connections until the thread that waits in accept() has woken up, and then
    // resets them.
    try {
      acceptor.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while closing port " + port());
    } finally {
      hangUp();
    }
  }
}
