package io.binnacle.clients.http;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/// A response whose body is read while it arrives. Closing the body, which any thread may do, ends
/// the request. Its connection serves later requests if the body was read to its end.
public final class StreamedResponse {
  private final OutboundResponse response;
  private final ConnectionPool pool;
  private final InputStream body = new Body();

  StreamedResponse(OutboundResponse response, ConnectionPool pool) {
    this.response = response;
    this.pool = pool;
  }

  public int status() {
    return response.status();
  }

  /// The first header of that name.
  public Optional<String> header(String name) {
    return response.header(name);
  }

  public InputStream body() {
    return body;
  }

  private final class Body extends InputStream {
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private volatile boolean hasEnded;

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      // After its end, the connection may belong to another request.
      int count = hasEnded ? -1 : response.body().read(buffer, offset, length);
      hasEnded = count < 0;
      return count;
    }

    @Override
    public void close() {
      if (isClosed.getAndSet(true)) {
        return;
      }
      if (hasEnded && response.isConnectionReusable()) {
        pool.keep(response.connection());
      } else {
        response.close();
      }
    }
  }
}
