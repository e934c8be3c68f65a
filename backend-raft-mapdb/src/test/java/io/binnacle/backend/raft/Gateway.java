package io.binnacle.backend.raft;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;

/// Stands before a member, passes on what others send to it, and can do harm on the way once.
final class Gateway implements AutoCloseable {
  private final ServerSocket server = new ServerSocket(0, 16, InetAddress.getLoopbackAddress());
  private final int target;
  private final long harmAfter;
  private final Harm harm;
  private final AtomicLong passed = new AtomicLong();
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final Set<Socket> muted = ConcurrentHashMap.newKeySet();
  private final CountDownLatch harmed = new CountDownLatch(1);
  private final CountDownLatch goOn = new CountDownLatch(1);

  enum Harm {
    /// Closes all connections.
    CUT,
    /// Forwards nothing to the member until [Gateway#goOn] is called.
    HOLD,
    /// Drops everything that the member sends on the existing connections.
    DROP_RESPONSES
  }

  /// @param harmAfter after how many bytes
  Gateway(int target, long harmAfter, Harm harm) throws IOException {
    this.target = target;
    this.harmAfter = harmAfter;
    this.harm = harm;
    Thread.ofVirtual().start(this::listen);
  }

  int port() {
    return server.getLocalPort();
  }

  /// The bytes that were passed on to the member.
  long passed() {
    return passed.get();
  }

  void awaitHarm() throws InterruptedException {
    harmed.await();
  }

  void goOn() {
    goOn.countDown();
  }

  private void listen() {
    while (!server.isClosed()) {
      try {
        Socket from = server.accept();
        Socket to = new Socket(InetAddress.getLoopbackAddress(), target);
        sockets.add(from);
        sockets.add(to);
        Thread.ofVirtual().start(() -> pass(from, to, true));
        Thread.ofVirtual().start(() -> pass(to, from, false));
      } catch (IOException e) {
        // The member does not listen yet, or the test is over.
      }
    }
  }

  private void pass(Socket from, Socket to, boolean counted) {
    byte[] buffer = new byte[64 << 10];
    try (from;
        to) {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        if (counted && passed.addAndGet(read) > harmAfter) {
          harm();
        }
        if (counted || !muted.contains(from)) {
          out.write(buffer, 0, read);
        }
      }
    } catch (IOException e) {
      // It was cut, or an end closed it.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void harm() throws IOException, InterruptedException {
    boolean first;
    synchronized (this) {
      first = harmed.getCount() > 0;
      harmed.countDown();
    }
    if (harm == Harm.HOLD) {
      goOn.await();
    } else if (first && harm == Harm.CUT) {
      closeAll();
    } else if (first) {
      muted.addAll(sockets);
    }
  }

  private void closeAll() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    sockets.clear();
  }

  @Override
  public void close() throws IOException {
    goOn();
    server.close();
    closeAll();
  }
}
