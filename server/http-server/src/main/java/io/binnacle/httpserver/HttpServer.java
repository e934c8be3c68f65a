package io.binnacle.httpserver;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.threads.ContextValue;
import io.binnacle.x509.AnyClientTrustManager;
import io.javalin.config.JavalinConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.eclipse.jetty.alpn.server.ALPNServerConnectionFactory;
import org.eclipse.jetty.http.HttpCompliance;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.http.UriCompliance.Violation;
import org.eclipse.jetty.http2.server.HTTP2ServerConnectionFactory;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.util.component.Graceful;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.ThreadPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The HTTPS server of the API. Thread-safe.
///
/// Each server has its own port, TLS context, timeouts and handler. All platform threads belong to
/// the [SharedJetty], so a server without clients costs only a socket and a parked virtual thread.
public final class HttpServer implements AutoCloseable {
  /// An HTTP/2 connection is closed with all its streams when headers exceed the decoder's limit,
  /// so this limit is far above the one that [ServletAdapter] checks.
  private static final int DECODABLE_HEADER_BYTES = 4 * ServletAdapter.LARGEST_HEADERS;

  /// Ambiguous paths are allowed: the handler decodes a path once, then authorizes and routes the
  /// decoded path.
  private static final UriCompliance ANY_PATH =
      UriCompliance.RFC3986.with(
          "ANY_PATH",
          Violation.AMBIGUOUS_EMPTY_SEGMENT,
          Violation.AMBIGUOUS_PATH_ENCODING,
          Violation.AMBIGUOUS_PATH_PARAMETER,
          Violation.AMBIGUOUS_PATH_SEGMENT,
          Violation.AMBIGUOUS_PATH_SEPARATOR,
          Violation.SUSPICIOUS_PATH_CHARACTERS,
          Violation.ILLEGAL_PATH_CHARACTERS,
          Violation.BAD_UTF8_ENCODING,
          Violation.TRUNCATED_UTF8_ENCODING);

  /// Violations of HTTP that Go accepts too: folded headers, a repeated Content-Length, a
  /// Content-Length with chunks, which is ignored, and a request target whose host differs from the
  /// Host header.
  private static final HttpCompliance GO_COMPLIANCE =
      HttpCompliance.RFC9110.with(
          "AS_GO",
          HttpCompliance.Violation.MULTILINE_FIELD_VALUE,
          HttpCompliance.Violation.MULTIPLE_CONTENT_LENGTHS,
          HttpCompliance.Violation.TRANSFER_ENCODING_WITH_CONTENT_LENGTH,
          HttpCompliance.Violation.MISMATCHED_AUTHORITY);

  private static final Logger LOG = LoggerFactory.getLogger(HttpServer.class);

  private static final Duration GRACEFUL_CLOSE_TIMEOUT = Duration.ofSeconds(1);

  /// How long a stopping server leaves idle connections open, so that clients can read the last
  /// responses: HTTP/2 clients drop what they have not read when a connection closes.
  static final Duration LINGER = Duration.ofMillis(250);

  /// For Jetty, zero means forever.
  private static final Duration NO_LINGER = Duration.ofMillis(1);

  static final int STREAMS_PER_CONNECTION = 1000;

  /// The flow-control window of an HTTP/2 stream, as in kube-apiserver: how much a client may send
  /// before the server reads it.
  private static final int STREAM_WINDOW = 256 << 10;

  /// The flow-control window of an HTTP/2 connection, which its streams share. When unread request
  /// bodies fill it, the other requests of the connection wait too.
  private static final int CONNECTION_WINDOW = 64 * STREAM_WINDOW;

  private final SharedJetty jetty;
  private final PortConnector connector;
  private final GracefulShutdown shutdown;
  private final InetSocketAddress address;
  private final boolean lingersWhenIdle;

  /// Guarded by this.
  private boolean closed;

  private HttpServer(
      SharedJetty jetty,
      PortConnector connector,
      GracefulShutdown shutdown,
      InetSocketAddress address,
      boolean lingersWhenIdle) {
    this.jetty = jetty;
    this.connector = connector;
    this.shutdown = shutdown;
    this.address = address;
    this.lingersWhenIdle = lingersWhenIdle;
  }

  /// Starts a server that listens for requests. Their threads have the [ContextValue]s of the
  /// caller.
  ///
  /// @throws SpiException when the address cannot be bound; the message names it
  public static HttpServer start(HttpSettings settings, RequestHandler handler)
      throws SpiException {
    try {
      return listen(settings, handler, protocols(settings));
    } catch (IOException | RuntimeException e) {
      throw new SpiException(
          ErrorKind.UNAVAILABLE,
          "LISTEN",
          "--secure-port: cannot listen on "
              + settings.address()
              + ": "
              + rootCause(e).getMessage(),
          e);
    }
  }

  private static HttpServer listen(
      HttpSettings settings, RequestHandler handler, ConnectionFactory[] protocols)
      throws IOException {
    ClientTimeouts timeouts = new ClientTimeouts();
    GracefulShutdown shutdown = new GracefulShutdown(settings.drain());
    OverdueResponses overdue = new OverdueResponses();
    ServletAdapter adapter =
        new ServletAdapter(
            handler,
            new RequestReader(settings.largestBody(), settings.timeouts().request(), timeouts),
            new ResponseWriter(settings.timeouts(), timeouts, shutdown),
            shutdown,
            overdue,
            settings.timeouts().request());
    SharedJetty jetty = SharedJetty.acquire();
    try {
      PortConnector connector = new PortConnector(jetty, adapter, protocols);
      connector.setIdleTimeout(settings.timeouts().idle().toMillis());
      connector.addTimeoutCheck(timeouts::check);
      connector.addTimeoutCheck(overdue::check);
      connector.addTimeoutCheck(
          new HandshakeTimeouts(connector, settings.timeouts().headers())::check);
      int port = connector.listen(settings.bindAddress(), settings.port());
      return new HttpServer(
          jetty,
          connector,
          shutdown,
          new InetSocketAddress(settings.bindAddress(), port),
          settings.timeouts().lingersWhenIdle());
    } catch (IOException | RuntimeException | Error e) {
      jetty.release();
      throw e;
    }
  }

  /// Logs an exception that ended a request's thread. The server keeps running, whatever the
  /// exception is.
  private static void logFailure(Thread request, Throwable failure) {
    LOG.atError()
        .setCause(failure)
        .addKeyValue("thread", request.getName())
        .log("request aborted by an internal error");
  }

  static ThreadPool threadPool() {
    return JavalinSetup.threadPool(Executors.newThreadPerTaskExecutor(requestThreads()));
  }

  static ThreadFactory requestThreads() {
    return Thread.ofVirtual()
        .name("request-", 0)
        .uncaughtExceptionHandler(HttpServer::logFailure)
        .factory();
  }

  private static Throwable rootCause(Throwable failure) {
    Throwable cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }

  /// Turns off everything that Javalin would do to requests and responses.
  static void disableJavalinFeatures(JavalinConfig config) {
    JavalinSetup.disableExtras(config);
    config.http.generateEtags = false;
    config.router.ignoreTrailingSlashes = false;
    config.router.treatMultipleSlashesAsSingleSlash = false;
  }

  private static SslContextFactory.Server tls(HttpSettings settings) throws SpiException {
    SslContextFactory.Server tls = settings.tls().newFactory();
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          new KeyManager[] {settings.servingCertificates()},
          new TrustManager[] {new AnyClientTrustManager(settings.clientCas())},
          null);
      tls.setSslContext(context);
    } catch (GeneralSecurityException e) {
      throw new SpiException(ErrorKind.INTERNAL, "TLS", "cannot set up TLS", e);
    }
    tls.setWantClientAuth(true);
    tls.setEndpointIdentificationAlgorithm(null);
    tls.setSniRequired(false);
    tls.setCipherComparator(CipherSuiteOrder.of(System.getProperty("java.vm.info", "")));
    return tls;
  }

  /// Returns the protocols of a port, beginning with the one that a connection starts with.
  private static ConnectionFactory[] protocols(HttpSettings settings) throws SpiException {
    HttpConfiguration http = new HttpConfiguration();
    SecureRequestCustomizer customizer = new SecureRequestCustomizer();
    customizer.setSniHostCheck(false);
    http.addCustomizer(customizer);
    String directives = settings.tls().strictTransportSecurity();
    if (!directives.isEmpty()) {
      http.addCustomizer(
          (request, responseHeaders) -> {
            responseHeaders.put("Strict-Transport-Security", directives);
            return request;
          });
    }
    http.setSendServerVersion(false);
    http.setSendDateHeader(true);
    http.setRequestHeaderSize(ServletAdapter.LARGEST_HEADERS);
    int defaultHeaderSize = http.getMaxResponseHeaderSize();
    http.setMaxResponseHeaderSize(LargeHeaderCustomizer.LARGEST);
    http.setUriCompliance(ANY_PATH);
    http.setHttpCompliance(GO_COMPLIANCE);
    HttpConfiguration http2 = new HttpConfiguration(http);
    http.setIdleTimeout(settings.timeouts().stalled().toMillis());
    http2.setRequestHeaderSize(DECODABLE_HEADER_BYTES);
    http2.setMaxResponseHeaderSize(defaultHeaderSize);
    http2.addCustomizer(new EarlyResponseCustomizer());
    http2.addCustomizer(new LargeHeaderCustomizer());
    HTTP2ServerConnectionFactory http2Factory = new Http2ConnectionFactory(http2);
    http2Factory.setMaxConcurrentStreams(STREAMS_PER_CONNECTION);
    // Jetty would fail watches that are silent; [ClientTimeouts] fails only those with slow
    // clients.
    http2Factory.setStreamIdleTimeout(-1);
    http2Factory.setInitialStreamRecvWindow(STREAM_WINDOW);
    http2Factory.setInitialSessionRecvWindow(CONNECTION_WINDOW);

    ALPNServerConnectionFactory alpn = new ALPNServerConnectionFactory("h2", "http/1.1");
    alpn.setDefaultProtocol("http/1.1");
    return new ConnectionFactory[] {
      new TlsConnectionFactory(tls(settings), alpn.getProtocol()),
      alpn,
      http2Factory,
      new Http1ConnectionFactory(http)
    };
  }

  /// Returns when the threads that read the connections have shown that they are not stuck. May not
  /// return after [#close].
  public void awaitProgress() throws InterruptedException {
    jetty.selectors().awaitProgress();
  }

  /// The address and port that the server listens on.
  public InetSocketAddress address() {
    return address;
  }

  /// Sets the socket send buffer of connections that are accepted from now on. Tests use it so that
  /// writes to a client that does not read block early; by default the OS buffers megabytes.
  void setSendBufferSize(int bytes) {
    connector.setSendBufferSize(bytes);
  }

  /// Goes on serving, but closes each connection after its next response, so that the client passes
  /// its load balancer again.
  public void announceShutdown() {
    shutdown.announce();
  }

  /// Refuses new connections and requests, ends watches and other long-running ones, waits for the
  /// rest as the [DrainSettings] allow, and stops.
  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    // First, or a client that is told to leave could come back through a load balancer, and lose
    // its new connection with a write on it.
    connector.stopListening();
    try {
      boolean wasBusy = shutdown.refuseRequests();
      endHttp2Connections();
      shutdown.drain();
      closeConnections(wasBusy || lingersWhenIdle ? LINGER : NO_LINGER);
    } finally {
      stop();
    }
  }

  private void stop() {
    try {
      connector.close();
    } finally {
      jetty.release();
    }
  }

  /// Tells HTTP/2 clients to send no further requests on their connections, by a GOAWAY frame.
  private void endHttp2Connections() {
    for (Graceful connections :
        connector
            .getConnectionFactory(HTTP2ServerConnectionFactory.class)
            .getBeans(Graceful.class)) {
      var _ = connections.shutdown();
    }
  }

  /// Waits until each connection was closed by its client or has been idle for the linger time.
  /// Those that are still open after the timeout are closed by the stop.
  private void closeConnections(Duration linger) {
    connector.setShutdownIdleTimeout(linger.toMillis());
    try {
      Graceful.shutdown(connector).get(GRACEFUL_CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException stillOpen) {
      LOG.atDebug()
          .addKeyValue("cause", stillOpen)
          .log("closing connections that clients keep open");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
