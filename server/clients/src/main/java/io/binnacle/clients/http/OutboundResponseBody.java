package io.binnacle.clients.http;

import io.binnacle.kernel.exchange.ProxiedBody;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;

/// Passes the response body of a kubelet, pod or service on to the client as it arrives.
public final class OutboundResponseBody implements ProxiedBody {
  private static final int CHUNK = 32 << 10;

  private final OutboundResponse response;
  private final byte[] buffer = new byte[CHUNK];

  OutboundResponseBody(OutboundResponse response) {
    this.response = response;
  }

  @Override
  public List<byte[]> next() {
    try {
      int count = response.body().read(buffer);
      return count < 0 ? List.of() : List.of(Arrays.copyOf(buffer, count));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    response.close();
  }
}
