package io.binnacle.clients.http;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.tls.CertificateDefect;
import io.binnacle.tls.TlsChannel;
import io.binnacle.tls.TlsClient;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import jdk.net.ExtendedSocketOptions;

/// A connection to a backend, such as a kubelet, a pod or a webhook. One thread may read while
/// another writes; [#close] is thread-safe and ends both.
final class OutboundConnection implements AutoCloseable {
  /// How long connecting may take, as in kube-apiserver.
  static final Duration DIAL_TIMEOUT = Duration.ofSeconds(30);

  private static final int KEEP_ALIVE_SECONDS = 30;

  private final InetSocketAddress address;
  private final Socket tcp;
  private final Optional<ProxyRoute> forwarder;
  private final CertificateObserver observer;
  private final List<CertificateDefect> defects;
  private final boolean isHttp2;
  private final InputStream in;
  private final OutputStream out;

  /// @param line `tcp`, or the TLS connection to an HTTPS proxy on it
  /// @param forwarder the proxy that reads the requests; empty if the backend itself reads them
  private OutboundConnection(
      InetSocketAddress address,
      Socket tcp,
      Socket line,
      Optional<TlsChannel> tls,
      Optional<ProxyRoute> forwarder,
      CertificateObserver observer)
      throws IOException {
    this.observer = observer;
    this.defects = tls.map(channel -> CertificateDefect.of(channel.chain())).orElse(List.of());
    this.isHttp2 = tls.filter(TlsChannel::isHttp2).isPresent();
    this.address = address;
    this.tcp = tcp;
    this.forwarder = forwarder;
    this.in =
        new BufferedInputStream(tls.isPresent() ? tls.get().in() : line.getInputStream(), 32 << 10);
    this.out = tls.isPresent() ? tls.get().out() : line.getOutputStream();
  }

  /// Opens a connection.
  ///
  /// @param address the host, unresolved, and the port
  /// @param route the proxy to go through; empty for a direct connection
  /// @param tls empty for a connection without TLS
  /// @param dialTimeout how long the TCP connection may take; the TLS handshake has its own timeout
  /// @param cancellation receives the action that closes the connection, as soon as there is one
  /// @throws OutboundException when it fails or exceeds kube-apiserver's timeouts
  static OutboundConnection open(
      InetSocketAddress address,
      Dialer dialer,
      Optional<ProxyRoute> route,
      Optional<TlsParameters> tls,
      Duration dialTimeout,
      Consumer<Runnable> cancellation)
      throws OutboundException {
    CertificateObserver observer =
        tls.map(TlsParameters::observer).orElse(CertificateObserver.NONE);
    for (boolean isFirst = true; ; isFirst = false) {
      Socket tcp =
          route.isPresent()
              ? dialProxy(dialer, route.get(), dialTimeout, cancellation)
              : dialer.dial(address, dialTimeout, cancellation);
      cancellation.accept(() -> close(tcp));
      try {
        Socket line = tcp;
        if (route.isPresent()) {
          tcp.setSoTimeout(Math.toIntExact(DIAL_TIMEOUT.toMillis()));
          line = route.get().connect(tcp, tls.map(TlsParameters::client));
        }
        if (tls.isEmpty()) {
          Optional<ProxyRoute> forwarder = route.filter(ProxyRoute::readsPlainRequests);
          return new OutboundConnection(address, tcp, line, Optional.empty(), forwarder, observer);
        }
        tcp.setSoTimeout(Math.toIntExact(tls.get().handshakeTimeout().toMillis()));
        TlsChannel channel = tls.get().handshake(line, address.getPort());
        return new OutboundConnection(
            address, tcp, line, Optional.of(channel), Optional.empty(), observer);
      } catch (IOException e) {
        close(tcp);
        if (!isFirst || !TlsClient.needsNewConnection(e)) {
          OutboundException failure = GoNetworkErrors.handshakeError(e);
          CertificateDefect.ofError(failure.message())
              .ifPresent(defect -> observer.found(defect, address.getHostString()));
          throw failure;
        }
      }
    }
  }

  /// Tells the observer of the defects of the backend's certificate.
  void reportCertificate() {
    for (CertificateDefect defect : defects) {
      observer.found(defect, address.getHostString());
    }
  }

  private static Socket dialProxy(
      Dialer dialer, ProxyRoute route, Duration timeout, Consumer<Runnable> cancellation)
      throws OutboundException {
    try {
      return dialer.dial(route.proxyAddress(), timeout, cancellation);
    } catch (OutboundException e) {
      throw OutboundException.whileConnecting("proxyconnect tcp: " + e.message(), e);
    }
  }

  static Socket dial(InetSocketAddress address, Duration timeout) throws OutboundException {
    String host = address.getHostString();
    int port = address.getPort();
    InetAddress[] addresses;
    try {
      addresses = InetAddress.getAllByName(host);
    } catch (UnknownHostException e) {
      throw GoNetworkErrors.lookupError(host, e);
    }
    // At least 1 ms, since zero would mean no timeout.
    int attemptMillis = Math.toIntExact(Math.max(1, timeout.toMillis() / addresses.length));
    // As in Go, the error is that of the first address.
    OutboundException firstError =
        GoNetworkErrors.lookupError(host, new UnknownHostException(host));
    for (int i = 0; i < addresses.length; i++) {
      Socket socket = new Socket();
      try {
        socket.connect(new InetSocketAddress(addresses[i], port), attemptMillis);
        socket.setTcpNoDelay(true);
        enableKeepAlive(socket);
        return socket;
      } catch (IOException e) {
        close(socket);
        if (i == 0) {
          firstError =
              GoNetworkErrors.dialError(HostAndPort.join(addresses[i].getHostAddress(), port), e);
        }
      }
    }
    throw firstError;
  }

  /// Turns on keep-alive, so that a backend that vanished is noticed while the connection is idle.
  private static void enableKeepAlive(Socket socket) throws IOException {
    socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
    setSeconds(socket, ExtendedSocketOptions.TCP_KEEPIDLE);
    setSeconds(socket, ExtendedSocketOptions.TCP_KEEPINTERVAL);
  }

  private static void setSeconds(Socket socket, SocketOption<Integer> option) throws IOException {
    if (socket.supportedOptions().contains(option)) {
      socket.setOption(option, KEEP_ALIVE_SECONDS);
    }
  }

  /// Returns a request as it must be written to this connection.
  RequestMessage adapt(RequestMessage request) {
    return forwarder.map(proxy -> proxy.forwarded(request)).orElse(request);
  }

  boolean isHttp2() {
    return isHttp2;
  }

  InputStream in() {
    return in;
  }

  OutputStream out() {
    return out;
  }

  /// Whether the connection was opened to that address.
  boolean isConnectedTo(InetSocketAddress other) {
    return address.equals(other);
  }

  /// Whether an idle connection must not be used again: it is closed, or the backend has sent
  /// something without a request, such as TLS's `close_notify`.
  boolean isStale() {
    try {
      return in.available() > 0 || tcp.getInputStream().available() > 0;
    } catch (IOException closed) {
      return true;
    }
  }

  /// Limits how long each read may wait from now on; zero for no limit.
  void setReadTimeout(Duration timeout) throws IOException {
    tcp.setSoTimeout(Math.toIntExact(timeout.toMillis()));
  }

  /// Signals the end of the output to the backend, beneath TLS. Reading remains possible.
  void shutdownOutput() {
    try {
      tcp.shutdownOutput();
    } catch (IOException _) {
      // The backend closed first, and TLS ended the output in response. Its last bytes remain.
    }
  }

  /// Closes the socket beneath TLS: closing TLS would wait for a thread that is writing.
  @Override
  public void close() {
    close(tcp);
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
