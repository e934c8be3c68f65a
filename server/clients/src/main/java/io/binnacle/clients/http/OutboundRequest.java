package io.binnacle.clients.http;

import io.binnacle.kernel.exchange.Header;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;

/// A request to a backend: a kubelet, or a program in a pod or on a node.
///
/// @param path the path, escaped
/// @param query what follows `?`; may be empty
/// @param headers all headers except `Content-Length` and `Transfer-Encoding`
/// @param length the length of the body, or [#UNKNOWN_LENGTH]; 0 for no body
/// @param timeout how long the headers of the response may take
public record OutboundRequest(
    String method,
    Destination destination,
    String path,
    String query,
    List<Header> headers,
    InputStream body,
    long length,
    Duration timeout) {
  static final long UNKNOWN_LENGTH = -1;

  public OutboundRequest {
    headers = List.copyOf(headers);
  }

  /// A request without a body.
  public OutboundRequest(
      String method,
      Destination destination,
      String path,
      String query,
      List<Header> headers,
      Duration timeout) {
    this(method, destination, path, query, headers, InputStream.nullInputStream(), 0, timeout);
  }

  RequestMessage message() {
    String target = (path.isEmpty() ? "/" : path) + (query.isEmpty() ? "" : "?" + query);
    return new RequestMessage(method, target, headers, body, length);
  }
}
