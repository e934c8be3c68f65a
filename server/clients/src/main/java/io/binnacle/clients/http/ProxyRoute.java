package io.binnacle.clients.http;

import io.binnacle.apimachinery.address.GoUrl;
import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.spi.SpiException;
import io.binnacle.tls.TlsClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The way to a server through an HTTP, HTTPS or SOCKS5 proxy. The proxy's URL can contain a
/// password, so it appears in no message. Immutable.
public final class ProxyRoute {
  private static final Map<String, Integer> DEFAULT_PORTS =
      Map.of("http", 80, "https", 443, "socks5", 1080, "socks5h", 1080);
  private static final int MAX_PORT = 65_535;
  private static final String AUTHORIZATION = "Proxy-Authorization";

  private final GoUrl proxy;
  private final InetSocketAddress server;

  /// The user and the password in the proxy's URL, with one character for each byte.
  record Login(String user, String password) {
    @Override
    public String toString() {
      return "Login[]";
    }
  }

  ProxyRoute(GoUrl proxy, InetSocketAddress server) {
    this.proxy = proxy;
    this.server = server;
  }

  /// Returns the route through the proxy with this URL, whatever the environment says.
  ///
  /// @throws OutboundException if the URL is not that of a supported proxy
  public static ProxyRoute of(String url, InetSocketAddress server) throws OutboundException {
    try {
      ProxyRoute route = new ProxyRoute(GoUrl.parse(url), server);
      route.proxyAddress(); // Fails if the scheme or the port is invalid.
      return route;
    } catch (GoUrl.Malformed mayHavePassword) {
      throw misconfigured("the proxy's URL is malformed");
    }
  }

  /// Returns the host and port that the proxy connects to.
  InetSocketAddress server() {
    return server;
  }

  /// Returns the proxy's host, unresolved, and its port.
  InetSocketAddress proxyAddress() throws OutboundException {
    Integer defaultPort = DEFAULT_PORTS.get(proxy.scheme());
    if (defaultPort == null) {
      throw misconfigured(
          "the proxy scheme \""
              + proxy.scheme()
              + "\" is not supported; use http, https or socks5");
    }
    String port = proxy.port();
    if (port.length() > 5 || (!port.isEmpty() && Integer.parseInt(port) > MAX_PORT)) {
      throw misconfigured("the proxy's port is invalid");
    }
    return InetSocketAddress.createUnresolved(
        proxy.hostname(), port.isEmpty() ? defaultPort : Integer.parseInt(port));
  }

  private static OutboundException misconfigured(String message) {
    return OutboundException.whileConnecting(message, new ProtocolException(message));
  }

  /// Whether the proxy itself reads requests without TLS, so that they must be [#forwarded].
  boolean readsPlainRequests() {
    return !proxy.scheme().startsWith("socks5");
  }

  /// Prepares a new connection to the proxy for the server's TLS handshake or for plain requests.
  ///
  /// @param serverTls the client for the server; empty for plain requests. As in Go, it also
  ///   verifies an HTTPS proxy
  /// @return the socket to use from now on
  Socket connect(Socket tcp, Optional<TlsClient> serverTls) throws IOException {
    if (!readsPlainRequests()) {
      Socks5Handshake.perform(tcp, server, login());
      return tcp;
    }
    Socket line = proxy.scheme().equals("https") ? secure(tcp, serverTls) : tcp;
    if (serverTls.isPresent()) {
      openTunnel(line);
    }
    return line;
  }

  private Socket secure(Socket tcp, Optional<TlsClient> serverTls) throws IOException {
    try {
      TlsClient client =
          serverTls.isPresent()
              ? serverTls.get()
              : TlsClient.verifying(Optional.empty(), Optional.empty());
      return client.secure(tcp, proxy.hostname(), tcp.getPort());
    } catch (IOException e) {
      throw new ProtocolException(
          "proxyconnect tcp: " + GoNetworkErrors.handshakeError(e).message());
    } catch (SpiException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /// @throws IOException with the proxy's reason phrase, as in Go, if the proxy rejects the request
  private void openTunnel(Socket socket) throws IOException {
    List<Header> headers = new ArrayList<>(List.of(new Header("Host", authority())));
    credentials().ifPresent(value -> headers.add(new Header(AUTHORIZATION, value)));
    Optional<String> rejection = ConnectRequest.send(socket, authority(), headers);
    if (rejection.isPresent()) {
      String[] words = rejection.get().split(" ", 2);
      throw new ProtocolException(words.length == 2 ? words[1] : "unknown status code");
    }
  }

  /// Returns a request without TLS in the form in which the proxy takes it.
  RequestMessage forwarded(RequestMessage request) {
    List<Header> headers = new ArrayList<>(request.headers());
    credentials().ifPresent(value -> headers.add(new Header(AUTHORIZATION, value)));
    return new RequestMessage(
        request.method(),
        "http://" + authority() + request.target(),
        headers,
        request.body(),
        request.length());
  }

  private String authority() {
    return HostAndPort.join(server.getHostString(), server.getPort());
  }

  private Optional<String> credentials() {
    return login()
        .map(login -> (login.user() + ":" + login.password()).getBytes(StandardCharsets.ISO_8859_1))
        .map(pair -> "Basic " + Base64.getEncoder().encodeToString(pair));
  }

  private Optional<Login> login() {
    String[] parts = proxy.user().split(":", 2);
    return proxy.user().isEmpty()
        ? Optional.empty()
        : Optional.of(new Login(unescape(parts[0]), parts.length == 2 ? unescape(parts[1]) : ""));
  }

  /// ISO 8859-1 keeps the bytes as they were escaped.
  private static String unescape(String text) {
    return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.ISO_8859_1);
  }
}
