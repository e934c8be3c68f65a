package io.binnacle.embedded;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/// A request to a control plane.
///
/// @param method for example `GET`
/// @param target path and query, encoded as in a URL, for example `/api/v1/pods?limit=5`
/// @param headers names in any case
/// @param body from its position to its limit; empty for none
public record HttpCall(
    String method, String target, Map<String, List<String>> headers, ByteBuffer body) {
  public HttpCall {
    headers = Map.copyOf(headers);
    body = body.asReadOnlyBuffer();
  }

  /// A `GET` for JSON.
  public static HttpCall get(String target) {
    return new HttpCall(
        "GET", target, Map.of("Accept", List.of("application/json")), ByteBuffer.allocate(0));
  }

  /// The body, with a position of its own.
  @Override
  public ByteBuffer body() {
    return body.duplicate();
  }
}
