package io.binnacle.clients.http;

import io.binnacle.kernel.exchange.ProxiedBody;
import java.io.UncheckedIOException;
import java.util.List;

/// A response to pass on, whose connection serves other requests once its body has been read.
/// [#close] is thread-safe.
public final class PooledResponse implements ProxiedBody {
  private final OutboundResponse response;
  private final OutboundResponseBody bytes;
  private final ConnectionPool pool;
  private final RequestCancellation cancellation;

  PooledResponse(OutboundResponse response, ConnectionPool pool, RequestCancellation cancellation) {
    this.response = response;
    this.bytes = response.proxiedBody();
    this.pool = pool;
    this.cancellation = cancellation;
  }

  /// Whoever reads its body must not call [#next].
  public OutboundResponse response() {
    return response;
  }

  @Override
  public List<byte[]> next() {
    try {
      List<byte[]> next = bytes.next();
      if (next.isEmpty()) {
        pool.release(response, cancellation);
      }
      return next;
    } catch (UncheckedIOException e) {
      cancellation.cancel();
      throw e;
    }
  }

  @Override
  public void close() {
    cancellation.cancel();
  }
}
