package io.binnacle.controllers.hollownode.https;

import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.IO;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/// Accepts HTTPS connections on several ports with one selector. A connector for each port would
/// need a thread for each.
final class MultiPortConnector extends ServerConnector {
  private static final int BACKLOG = 128;
  private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(90);

  /// Go's server accepts a megabyte, but requests to kubelets are short.
  private static final int MAX_HEADER_BYTES = 65_536;

  /// The cipher suite that an `SSLEngine` reports until its handshake is complete.
  private static final String NO_CIPHER_SUITE = "SSL_NULL_WITH_NULL_NULL";

  private final List<ServerSocketChannel> channels = new CopyOnWriteArrayList<>();
  private final int maxConnections;

  MultiPortConnector(Server server, SSLContext tls, int maxConnections) {
    super(server, /* acceptors= */ 0, /* selectors= */ 1, tls(tls), http());
    this.maxConnections = maxConnections;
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
    // No timeout during a request: a followed log can be silent for any time.
    http.setIdleTimeout(0);
    http.addCustomizer(new SecureRequestCustomizer(/* sniHostCheck= */ false));
    return new HttpConnectionFactory(http);
  }

  /// Adds a port. Must be called before the connector starts.
  void bind(String address, int port) throws SpiException {
    try {
      ServerSocketChannel channel = ServerSocketChannel.open();
      channels.add(channel);
      channel.bind(new InetSocketAddress(InetAddress.getByName(address), port), BACKLOG);
    } catch (IOException e) {
      throw SpiException.misconfigured(
          "hollow nodes cannot listen on " + address + ":" + port + ": " + e.getMessage());
    }
  }

  List<Integer> ports() {
    return channels.stream().map(channel -> channel.socket().getLocalPort()).toList();
  }

  @Override
  protected ServerSocketChannel openAcceptChannel() {
    return channels.getFirst();
  }

  @Override
  protected void doStart() throws Exception {
    super.doStart();
    for (ServerSocketChannel channel : channels.subList(1, channels.size())) {
      var _ = getSelectorManager().acceptor(channel.configureBlocking(false));
    }
  }

  @Override
  protected void onEndPointOpened(EndPoint endPoint) {
    super.onEndPointOpened(endPoint);
    if (getConnectedEndPoints().size() > maxConnections) {
      endPoint.close();
    } else {
      // The idle timeout would start again with each byte from a slow client.
      var _ = getScheduler().schedule(() -> closeUnlessEncrypted(endPoint), HANDSHAKE_TIMEOUT);
    }
  }

  private static void closeUnlessEncrypted(EndPoint endPoint) {
    if (endPoint.getConnection() instanceof SslConnection tls
        && tls.getSSLEngine().getSession().getCipherSuite().equals(NO_CIPHER_SUITE)) {
      endPoint.close();
    }
  }

  @Override
  public void close() {
    super.close();
    channels.forEach(IO::close);
  }
}
