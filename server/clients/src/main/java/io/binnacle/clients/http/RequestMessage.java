package io.binnacle.clients.http;

import io.binnacle.kernel.exchange.Header;
import java.io.InputStream;
import java.util.List;

/// An HTTP request as it is sent over a connection.
///
/// @param target path and query, escaped
/// @param headers all headers except `Content-Length` and `Transfer-Encoding`
/// @param length the length of the body, or [OutboundRequest#UNKNOWN_LENGTH]; 0 for no body
record RequestMessage(
    String method, String target, List<Header> headers, InputStream body, long length) {
  RequestMessage {
    headers = List.copyOf(headers);
  }

  /// Whether the request upgrades its connection. kube-apiserver uses no HTTP proxy for those.
  boolean isUpgrade() {
    return OutboundResponse.first(headers, "Upgrade").isPresent();
  }
}
