package io.binnacle.httpserver;

import org.eclipse.jetty.util.VirtualThreads;
import io.binnacle.threads.AcceptLoop;
import io.binnacle.threads.ContextValue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectableChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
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

  /// With the JDK's default of 50, a burst of connections makes other clients wait for TCP to
  /// retry.
  private static final int BACKLOG = 4096;

  private final SharedSelectors selectors;
  private final ServletAdapter adapter;
  private final HandshakePacing pacing = new HandshakePacing(Duration.ofMillis(100));
  private final TimeoutChecks checks = new TimeoutChecks();
  private final AcceptedChannels channels = new AcceptedChannels(checks::start, checks::stop);
  private volatile @Nullable ServerSocketChannel socket;
  private volatile @Nullable AcceptLoop acceptor;
  private volatile int sendBufferSize = SYSTEM_DEFAULT;

  /// The threads of the port have the [ContextValue]s of the caller.
  PortConnector(SharedJetty jetty, ServletAdapter adapter, ConnectionFactory... protocols) {
    super(
        jetty.server(),
        new ThreadPerTask(ContextValue.withCurrentContext(HttpServer.requestThreads())),
        /* scheduler= */ null,
        new LargeBufferPool(jetty.server().getByteBufferPool()),
        /* acceptors= */ 0,
        protocols);
    this.selectors = jetty.selectors();
    this.adapter = adapter;
  }

  /// The selectors that submit most tasks belong to no server, so threads cannot inherit from them.
  private record ThreadPerTask(ThreadFactory threads)
      implements Executor, VirtualThreads.Configurable {
    @Override
    public void execute(Runnable task) {
      threads.newThread(task).start();
    }

    /// Without this, Jetty starts a platform thread for each stream that a client cancels.
    @Override
    public Executor getVirtualThreadsExecutor() {
      return this;
    }
  }

  /// Adds a check that runs periodically while the port has connections.
  void addTimeoutCheck(Runnable check) {
    checks.add(check);
  }

  /// Binds the port and accepts connections. Called at most once. A failure closes the connector.
  ///
  /// @param port 0 for a free one
  /// @return the port
  int listen(String host, int port) throws IOException {
    try {
      ServerSocketChannel opened = ServerSocketChannel.open();
      socket = opened;
      opened.setOption(StandardSocketOptions.SO_REUSEADDR, true);
      opened.bind(new InetSocketAddress(InetAddress.getByName(host), port), BACKLOG);
      LifeCycle.start(this);
      int bound = opened.socket().getLocalPort();
      acceptor =
          AcceptLoop.start(
              "http-acceptor", opened, this::serve, failure -> logFailure(host, bound, failure));
      return bound;
    } catch (IOException | RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  private static void logFailure(String address, int port, Throwable failure) {
    LOG.atWarn()
        .setCause(failure)
        .addKeyValue("address", address)
        .addKeyValue("port", port)
        .log("cannot accept a connection; retrying (if too many files are open, raise ulimit -n)");
  }

  /// Never called. Jetty would interrupt an acceptor of its own, which an [AcceptLoop] avoids.
  @Override
  protected void accept(int acceptorId) {}

  private void serve(SocketChannel channel) throws InterruptedException {
    pacing.awaitRoom();
    try {
      channels.add(channel);
      channel.configureBlocking(false);
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      if (sendBufferSize != SYSTEM_DEFAULT) {
        channel.setOption(StandardSocketOptions.SO_SNDBUF, sendBufferSize);
      }
      pacing.beginStep();
      selectors.accept(channel, this);
    } catch (IOException clientLeft) {
      channels.close(channel);
    } catch (RuntimeException | Error e) {
      channels.close(channel);
      throw e;
    }
  }

  HandshakePacing pacing() {
    return pacing;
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
    pacing.endStep();
  }

  @Override
  protected void onEndPointClosed(EndPoint endPoint) {
    super.onEndPointClosed(endPoint);
    forget(((PortEndPoint) endPoint).getChannel());
  }

  /// Forgets a closed socket, on a thread of the port, so that no selector waits for a lock.
  void forget(SelectableChannel channel) {
    getExecutor().execute(() -> channels.close(channel));
  }

  /// Returns when the port is free. Connections stay open.
  void stopListening() {
    IO.close(socket);
    AcceptLoop started = acceptor;
    if (started != null) {
      started.close();
    }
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
