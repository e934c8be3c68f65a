package io.binnacle.httpserver;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectableChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.util.IO;
import org.eclipse.jetty.util.component.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One port of the [SharedJetty], with its own protocols, connections and handler. Its only
/// permanent thread is a virtual one that accepts connections. Thread-safe.
final class PortConnector extends AbstractConnector {
  private static final Logger LOG = LoggerFactory.getLogger(PortConnector.class);
  private static final int SYSTEM_DEFAULT = 0;

  private final SharedSelectors selectors;
  private final ServletAdapter adapter;
  private volatile @Nullable ServerSocketChannel socket;
  private volatile AcceptedChannels channels = new AcceptedChannels(List.of());
  private volatile CompletableFuture<?> accepting = CompletableFuture.completedFuture(true);
  private volatile int sendBufferSize = SYSTEM_DEFAULT;

  /// The threads of the port inherit the thread-local values of the caller.
  PortConnector(SharedJetty jetty, ServletAdapter adapter, ConnectionFactory... protocols) {
    super(
        jetty.server(),
        new InheritingExecutor(HttpServer.requestThreads()),
        /* scheduler= */ null,
        /* bufferPool= */ null,
        /* acceptors= */ 0,
        protocols);
    this.selectors = jetty.selectors();
    this.adapter = adapter;
  }

  /// Binds the port and accepts connections. Called at most once; [#close] must follow even if it
  /// fails.
  ///
  /// @param port 0 for a free one
  /// @return the port
  int listen(String host, int port, List<ConnectionListener> listeners) throws IOException {
    ServerSocketChannel opened = ServerSocketChannel.open();
    socket = opened;
    opened.setOption(StandardSocketOptions.SO_REUSEADDR, true);
    opened.bind(new InetSocketAddress(InetAddress.getByName(host), port));
    channels = new AcceptedChannels(listeners);
    LifeCycle.start(this);
    // Jetty would interrupt an acceptor of its own. If a virtual thread has just accepted a socket
    // by then, the JDK drops that socket without closing it.
    accepting =
        CompletableFuture.runAsync(
            () -> acceptWhileOpen(opened), Thread.ofVirtual().name("http-acceptor")::start);
    return opened.socket().getLocalPort();
  }

  private void acceptWhileOpen(ServerSocketChannel opened) {
    while (opened.isOpen()) {
      try {
        serve(opened.accept());
      } catch (IOException | RuntimeException | Error e) {
        if (opened.isOpen()) {
          LOG.atWarn().setCause(e).log("cannot accept a connection; retrying");
          LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
        }
      }
    }
  }

  /// Never called, since Jetty runs no acceptor for this connector.
  @Override
  protected void accept(int acceptor) {}

  private void serve(SocketChannel channel) {
    try {
      channels.add(channel);
      channel.configureBlocking(false);
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      if (sendBufferSize != SYSTEM_DEFAULT) {
        channel.setOption(StandardSocketOptions.SO_SNDBUF, sendBufferSize);
      }
      selectors.accept(channel, this);
    } catch (IOException clientLeft) {
      channels.close(channel);
    } catch (RuntimeException | Error e) {
      channels.close(channel);
      throw e;
    }
  }

  ServletAdapter adapter() {
    return adapter;
  }

  void setSendBufferSize(int bytes) {
    sendBufferSize = bytes;
  }

  @Override
  public @Nullable Object getTransport() {
    return socket;
  }

  /// Overridden so that [SharedSelectors] may call it.
  @Override
  protected void onEndPointOpened(EndPoint endPoint) {
    super.onEndPointOpened(endPoint);
  }

  @Override
  protected void onEndPointClosed(EndPoint endPoint) {
    super.onEndPointClosed(endPoint);
    forget(((PortEndPoint) endPoint).getChannel());
  }

  /// Forgets a closed socket, on a thread of the port, since that may call the listeners.
  void forget(SelectableChannel channel) {
    getExecutor().execute(() -> channels.close(channel));
  }

  /// Returns when the port is free. Connections stay open.
  void stopListening() {
    IO.close(socket);
    // The JDK closes the socket only when the thread that waits on it has woken up.
    accepting.join();
  }

  /// Closes the port and all its connections.
  void close() {
    stopListening();
    for (EndPoint endPoint : getConnectedEndPoints()) {
      IO.close(endPoint.getConnection());
      endPoint.close();
    }
    channels.closeAll();
    selectors.releaseClosedSockets();
    LifeCycle.stop(this);
  }
}
