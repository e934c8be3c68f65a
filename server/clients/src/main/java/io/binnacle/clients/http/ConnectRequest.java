package io.binnacle.clients.http;

import io.binnacle.kernel.exchange.Header;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// The request `CONNECT`, with which a proxy is asked for a connection to a server.
public final class ConnectRequest {
  private static final int MAX_RESPONSE_BYTES = 64 << 10;

  private ConnectRequest() {}

  /// Sends the request, and reads nothing of what follows the response.
  ///
  /// @param authority the server's host and port
  /// @return the status and its reason phrase, such as `503 Service Unavailable`, if the proxy has
  ///   rejected the request
  public static Optional<String> send(Socket proxy, String authority, List<Header> headers)
      throws IOException {
    if (!HttpExchange.isOneWord(authority)) {
      throw new ProtocolException("net/http: invalid request line");
    }
    StringBuilder request = new StringBuilder("CONNECT " + authority + " HTTP/1.1\r\n");
    for (Header header : headers) {
      request.append(header.name()).append(": ").append(header.value()).append("\r\n");
    }
    proxy.getOutputStream().write((request + "\r\n").getBytes(StandardCharsets.UTF_8));
    LineReader response = new LineReader(proxy.getInputStream(), MAX_RESPONSE_BYTES);
    String statusLine = response.readLine();
    if (HttpExchange.parseStatus(statusLine) != 200) {
      return Optional.of(statusLine.split(" ", 2)[1]);
    }
    HttpExchange.readHeaders(response);
    return Optional.empty();
  }
}
