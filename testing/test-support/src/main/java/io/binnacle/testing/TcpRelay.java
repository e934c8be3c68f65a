package io.binnacle.testing;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/// Forwards connections to a port on the loopback address. Thread-safe.
public final class TcpRelay implements AutoCloseable {
  private final ServerSocket listener;
  private final int target;
  private final Set<Closeable> sockets = ConcurrentHashMap.newKeySet();
  private final AtomicLong allowance = new AtomicLong(Long.MAX_VALUE);

  /// Listens on a free port of a local address.
  public TcpRelay(InetAddress address, int target) throws IOException {
    this.listener = new ServerSocket(0, 0, address);
    this.target = target;
    inBackground(this::accept);
  }

  public int port() {
    return listener.getLocalPort();
  }

  /// Drops all traffic after so many more bytes, and keeps the connections open, as when the
  /// clients' machine loses power.
  public void goSilentAfter(long bytes) {
    allowance.set(bytes);
  }

  private static void inBackground(Runnable work) {
    Thread thread = new Thread(work, "tcp-relay");
    thread.setDaemon(true);
    thread.start();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listener.accept();
        inBackground(() -> connect(client));
      }
    } catch (IOException e) {
      // The relay is closed.
    }
  }

  private void connect(Socket client) {
    sockets.add(client);
    try {
      Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
      sockets.add(server);
      inBackground(() -> copy(server, client));
      copy(client, server);
    } catch (IOException e) {
      close(client);
    }
  }

  private void copy(Socket from, Socket to) {
    byte[] buffer = new byte[8192];
    try {
      to.setTcpNoDelay(true);
      for (int length; (length = from.getInputStream().read(buffer)) >= 0; ) {
        if (allowance.addAndGet(-length) >= 0) {
          to.getOutputStream().write(buffer, 0, length);
        }
      }
    } catch (IOException e) {
      // One side has ended the connection.
    }
    if (allowance.get() >= 0) {
      close(from);
      close(to);
    }
  }

  private void close(Closeable socket) {
    sockets.remove(socket);
    try {
      socket.close();
    } catch (IOException e) {
      // It is of no use either way.
    }
  }

  @Override
  public void close() {
    close(listener);
    sockets.forEach(this::close);
  }
}
