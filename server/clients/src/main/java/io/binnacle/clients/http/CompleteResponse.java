package io.binnacle.clients.http;

import io.binnacle.kernel.exchange.Header;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.List;
import java.util.Optional;

/// A response with its whole body.
public final class CompleteResponse {
  private final int status;
  private final List<Header> headers;
  private final byte[] body;

  CompleteResponse(int status, List<Header> headers, byte[] body) {
    this.status = status;
    this.headers = List.copyOf(headers);
    this.body = body;
  }

  /// Reads the rest of a response.
  ///
  /// @param maxBytes the maximum length of the body
  static CompleteResponse read(OutboundResponse response, long maxBytes) throws IOException {
    int limit = (int) Math.min(maxBytes, Integer.MAX_VALUE - 16);
    byte[] body = response.body().readNBytes(limit + 1);
    if (body.length > limit) {
      throw new ProtocolException("the body has more than " + limit + " bytes");
    }
    return new CompleteResponse(response.status(), response.headers(), body);
  }

  public int status() {
    return status;
  }

  /// The first header of that name.
  public Optional<String> header(String name) {
    return OutboundResponse.first(headers, name);
  }

  /// The body, which must not be changed.
  public byte[] body() {
    return body;
  }
}
