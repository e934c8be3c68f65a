package io.binnacle.controllers.hollownode.https;

import io.binnacle.connections.BudgetedHttpConnection;
import io.binnacle.connections.BudgetedHttpConnectionFactory;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Comparator;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.IO;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.jspecify.annotations.Nullable;

/// Serves HTTPS on sockets that others have accepted, with one selector.
final class TlsConnector extends AbstractConnector {
  private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(90);

  /// Go's server accepts a megabyte, but requests to kubelets are short.
  private static final int MAX_HEADER_BYTES = 65_536;

  /// The cipher suite that an `SSLEngine` reports until its handshake is complete.
  private static final String NO_CIPHER_SUITE = "SSL_NULL_WITH_NULL_NULL";

  private final SelectorManager selector;
  private final int maxConnections;

  TlsConnector(Server server, SSLContext tls, int maxConnections) {
    // Where a connection reads and writes at once, as tunnels do, Jetty's `SslConnection` can still
    // write a buffer that it has released. With a pool, that would be another connection's buffer.
    super(server, null, null, ByteBufferPool.NON_POOLING, /* acceptors= */ 0, tls(tls), http());
    this.selector = new SocketSelector();
    this.maxConnections = maxConnections;
    addBean(selector);
    setIdleTimeout(IDLE_TIMEOUT.toMillis());
  }

  private static SslConnectionFactory tls(SSLContext context) {
    SslContextFactory.Server tls = new SslContextFactory.Server();
    tls.setSslContext(context);
    tls.setWantClientAuth(true);
    return new SslConnectionFactory(tls, HttpVersion.HTTP_1_1.asString());
  }

  private static HttpConnectionFactory http() {
    HttpConfiguration http = new HttpConfiguration();
    http.setSendServerVersion(false);
    http.setRequestHeaderSize(MAX_HEADER_BYTES);
    // Without a pool, direct buffers would pile up until the next garbage collection.
    http.setUseInputDirectByteBuffers(false);
    http.setUseOutputDirectByteBuffers(false);
    // No timeout during a request: a followed log can be silent for any time.
    http.setIdleTimeout(0);
    http.addCustomizer(new SecureRequestCustomizer(/* sniHostCheck= */ false));
    return new BudgetedHttpConnectionFactory(http);
  }

  /// Takes over an accepted socket.
  void serve(SocketChannel channel) {
    try {
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      selector.accept(channel.configureBlocking(false));
    } catch (IOException clientLeft) {
      IO.close(channel);
    }
  }

  /// Never called, since Jetty runs no acceptor for this connector.
  @Override
  protected void accept(int acceptor) {}

  @Override
  public @Nullable Object getTransport() {
    return null;
  }

  @Override
  protected void onEndPointOpened(EndPoint endPoint) {
    super.onEndPointOpened(endPoint);
    if (getConnectedEndPoints().size() > maxConnections) {
      getConnectedEndPoints().stream()
          .filter(TlsConnector::isUnauthenticated)
          .min(Comparator.comparingLong(EndPoint::getCreatedTimeStamp))
          .orElse(endPoint)
          .close();
    }
    // The idle timeout would start again with each byte from a slow client. The task must not keep
    // a closed connection in memory.
    WeakReference<EndPoint> opened = new WeakReference<>(endPoint);
    getScheduler().schedule(() -> closeUnlessEncrypted(opened.get()), HANDSHAKE_TIMEOUT);
  }

  private static boolean isUnauthenticated(EndPoint endPoint) {
    return endPoint.isOpen()
        && endPoint.getConnection() instanceof SslConnection tls
        && tls.getSslEndPoint().getConnection() instanceof BudgetedHttpConnection http
        && !http.memory().isAuthenticated();
  }

  private static void closeUnlessEncrypted(@Nullable EndPoint endPoint) {
    if (endPoint != null
        && endPoint.getConnection() instanceof SslConnection tls
        && tls.getSSLEngine().getSession().getCipherSuite().equals(NO_CIPHER_SUITE)) {
      endPoint.close();
    }
  }

  private final class SocketSelector extends SelectorManager {
    SocketSelector() {
      super(TlsConnector.this.getExecutor(), TlsConnector.this.getScheduler(), /* selectors= */ 1);
    }

    @Override
    protected EndPoint newEndPoint(
        SelectableChannel channel, ManagedSelector managed, SelectionKey key) {
      EndPoint endPoint =
          new SocketChannelEndPoint((SocketChannel) channel, managed, key, this.getScheduler());
      endPoint.setIdleTimeout(getIdleTimeout());
      return endPoint;
    }

    @Override
    public Connection newConnection(SelectableChannel channel, EndPoint endPoint, Object unused) {
      return getDefaultConnectionFactory().newConnection(TlsConnector.this, endPoint);
    }

    @Override
    protected void endPointOpened(EndPoint endPoint) {
      onEndPointOpened(endPoint);
    }

    @Override
    protected void endPointClosed(EndPoint endPoint) {
      onEndPointClosed(endPoint);
    }
  }
}
