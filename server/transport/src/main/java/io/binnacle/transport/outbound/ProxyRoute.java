package io.binnacle.transport.outbound;

import io.binnacle.apimachinery.address.GoUrl;
import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.kernel.exchange.Header;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/// The way to a server through an HTTP proxy. The proxy's URL can contain a password, so it appears
/// in no message. Immutable.
public final class ProxyRoute {
  private static final int HTTP_PORT = 80;
  private static final int MAX_PORT = 65_535;
  private static final int MAX_RESPONSE_BYTES = 64 << 10;
  private static final String AUTHORIZATION = "Proxy-Authorization";

  private final GoUrl proxy;
  private final InetSocketAddress server;

  ProxyRoute(GoUrl proxy, InetSocketAddress server) {
    this.proxy = proxy;
    this.server = server;
  }

  /// Returns the host and port that the proxy connects to.
  InetSocketAddress server() {
    return server;
  }

  /// Returns the proxy's host, unresolved, and its port.
  InetSocketAddress proxyAddress() throws OutboundException {
    if (!proxy.scheme().equals("http")) {
      throw misconfigured(
          "the proxy scheme \"" + proxy.scheme() + "\" is not supported; use an http:// URL");
    }
    String port = proxy.port();
    if (port.length() > 5 || (!port.isEmpty() && Integer.parseInt(port) > MAX_PORT)) {
      throw misconfigured("the proxy's port is invalid");
    }
    return InetSocketAddress.createUnresolved(
        proxy.hostname(), port.isEmpty() ? HTTP_PORT : Integer.parseInt(port));
  }

  private static OutboundException misconfigured(String message) {
    return OutboundException.whileConnecting(message, new ProtocolException(message));
  }

  /// Requests a tunnel to the server on a new connection to the proxy.
  ///
  /// @throws IOException with the proxy's reason phrase, as in Go, if the proxy rejects the request
  void openTunnel(Socket socket) throws IOException {
    String authority = authority();
    if (!HttpExchange.isOneWord(authority)) {
      throw new ProtocolException("net/http: invalid request line");
    }
    String request =
        "CONNECT "
            + authority
            + " HTTP/1.1\r\nHost: "
            + authority
            + "\r\n"
            + credentials().map(value -> AUTHORIZATION + ": " + value + "\r\n").orElse("")
            + "\r\n";
    socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
    // Without a buffer, because what follows the headers belongs to TLS.
    LineReader response = new LineReader(socket.getInputStream(), MAX_RESPONSE_BYTES);
    String statusLine = response.readLine();
    if (HttpExchange.parseStatus(statusLine) != 200) {
      String[] words = statusLine.split(" ", 3);
      throw new ProtocolException(words.length == 3 ? words[2] : "unknown status code");
    }
    var _ = HttpExchange.readHeaders(response);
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
    String user = proxy.user();
    if (user.isEmpty()) {
      return Optional.empty();
    }
    String escaped = (user.contains(":") ? user : user + ":").replace("+", "%2B");
    // ISO 8859-1 keeps the bytes as they were escaped.
    byte[] pair =
        URLDecoder.decode(escaped, StandardCharsets.ISO_8859_1)
            .getBytes(StandardCharsets.ISO_8859_1);
    return Optional.of("Basic " + Base64.getEncoder().encodeToString(pair));
  }
}
