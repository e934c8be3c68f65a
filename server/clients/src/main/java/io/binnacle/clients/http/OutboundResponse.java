package io.binnacle.clients.http;

import io.binnacle.kernel.exchange.Header;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;

/// The response of a backend, such as a kubelet, a pod or a webhook: status, headers, and the body
/// while it arrives. Must be closed after use; [#close] is thread-safe.
public final class OutboundResponse implements AutoCloseable {
  private final int status;
  private final List<Header> headers;
  private final InputStream body;
  private final OutboundConnection connection;
  private final boolean reusable;

  /// @param reusable whether the connection can be used again when the body has been read
  OutboundResponse(
      int status,
      List<Header> headers,
      InputStream body,
      OutboundConnection connection,
      boolean reusable) {
    this.status = status;
    this.headers = List.copyOf(headers);
    this.body = body;
    this.connection = connection;
    this.reusable = reusable;
  }

  public int status() {
    return status;
  }

  public List<Header> headers() {
    return headers;
  }

  /// The first header of that name.
  public Optional<String> header(String name) {
    return first(headers, name);
  }

  static Optional<String> first(List<Header> headers, String name) {
    return headers.stream()
        .filter(header -> header.name().equalsIgnoreCase(name))
        .map(Header::value)
        .findFirst();
  }

  public InputStream body() {
    return body;
  }

  /// The body in the form in which the server passes it on to a client.
  public OutboundResponseBody proxiedBody() {
    return new OutboundResponseBody(this);
  }

  /// The connection, after the backend has upgraded it to another protocol.
  public OutboundTunnel tunnel() {
    return new OutboundTunnel(connection);
  }

  OutboundConnection connection() {
    return connection;
  }

  boolean isConnectionReusable() {
    return reusable;
  }

  @Override
  public void close() {
    connection.close();
  }
}
