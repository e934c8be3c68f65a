package io.binnacle.httpserver;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.http2.HTTP2Connection;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.util.thread.Invocable;
import org.eclipse.jetty.util.thread.Invocable.InvocationType;
import org.jspecify.annotations.Nullable;

/// The socket of a client, which shares its selector with the clients of other ports. Thread-safe.
final class PortEndPoint extends SocketChannelEndPoint {
  /// After this many bytes the socket appears empty until it is selected again. Jetty reads HTTP/2
  /// until the socket is empty, so a fast client could otherwise keep the thread forever.
  static final int BYTES_PER_TURN = 64 << 10;

  private final PortConnector port;
  private final AtomicInteger bytesInTurn = new AtomicInteger();

  PortEndPoint(
      PortConnector port, SocketChannel channel, ManagedSelector selector, SelectionKey key) {
    super(channel, selector, key, port.getScheduler());
    this.port = port;
    setIdleTimeout(port.getIdleTimeout());
  }

  PortConnector port() {
    return port;
  }

  /// Returns what the selector's thread should run. Tasks that may block get a thread of the port.
  @Override
  public @Nullable Runnable onSelected() {
    bytesInTurn.set(0);
    Runnable task = super.onSelected();
    if (task != null && Invocable.getInvocationType(task) == InvocationType.BLOCKING) {
      port.getExecutor().execute(task);
      return null;
    }
    return task;
  }

  @Override
  public int fill(ByteBuffer buffer) throws IOException {
    if (bytesInTurn.get() >= BYTES_PER_TURN && takesTurns() && !isInputShutdown()) {
      return 0;
    }
    int count = super.fill(buffer);
    if (count > 0) {
      bytesInTurn.addAndGet(count);
    }
    return count;
  }

  /// HTTP/1.1 requests and tunnels read on their own virtual threads, and keep no selector waiting.
  /// HTTP/2 takes turns on any thread, since a flood of control frames never makes it block.
  private boolean takesTurns() {
    return !Thread.currentThread().isVirtual()
        || (getConnection() instanceof SslConnection tls
            && tls.getSslEndPoint().getConnection() instanceof HTTP2Connection);
  }
}
