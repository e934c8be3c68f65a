package io.binnacle.kernel.request;

import io.binnacle.kernel.exchange.ProxiedBody;
import java.util.List;

/// The body of a proxied response whose end is reported.
record MeasuredBody(ProxiedBody body, OneTimeAction end) implements ProxiedBody {
  @Override
  public List<byte[]> next() throws InterruptedException {
    return body.next();
  }

  @Override
  public void close() {
    body.close();
    end.run();
  }
}
