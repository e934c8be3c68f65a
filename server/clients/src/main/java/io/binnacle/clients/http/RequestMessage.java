package io.binnacle.clients.http;

import io.binnacle.kernel.exchange.Header;
import java.io.InputStream;
import java.util.List;

/// An HTTP request as it is sent over a connection.
///
/// @param target path and query, escaped
/// @param headers all headers except `Content-Length` and `Transfer-Encoding`
/// @param length the length of the body, or [#UNKNOWN_LENGTH]; 0 for no body
record RequestMessage(
    String method, String target, List<Header> headers, InputStream body, long length) {
  static final long UNKNOWN_LENGTH = -1;

  RequestMessage {
    headers = List.copyOf(headers);
  }

  /// A request without a body.
  RequestMessage(String method, String target, List<Header> headers) {
    this(method, target, headers, InputStream.nullInputStream(), 0);
  }

  /// @param path the path, escaped
  /// @param query what follows `?`; may be empty
  static String target(String path, String query) {
    return (path.isEmpty() ? "/" : path) + (query.isEmpty() ? "" : "?" + query);
  }

  /// Whether the request upgrades its connection. kube-apiserver uses no HTTP proxy for those.
  boolean isUpgrade() {
    return OutboundResponse.first(headers, "Upgrade").isPresent();
  }
}
