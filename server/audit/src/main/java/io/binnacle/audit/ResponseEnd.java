package io.binnacle.audit;

import io.binnacle.kernel.exchange.ClientConnection;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.exchange.WatchBody;
import io.binnacle.spi.model.Status;
import java.util.concurrent.atomic.AtomicBoolean;

/// Runs an action once when a response has ended: after its last byte, or when the connection
/// breaks.
final class ResponseEnd {
  private final Runnable action;
  private final AtomicBoolean reached = new AtomicBoolean();

  private ResponseEnd(Runnable action) {
    this.action = action;
  }

  /// Returns the response to write instead of the given one.
  static Response observe(Response response, ClientConnection client, Runnable action) {
    ResponseEnd end = new ResponseEnd(action);
    return switch (response) {
      case Response.Watch watch ->
          new Response.Watch(
              watch.status(), watch.contentType(), watch.headers(), end.of(watch.body()));
      case Response.Proxied proxied ->
          new Response.Proxied(
              proxied.status(),
              proxied.contentType(),
              proxied.headers(),
              proxied.body().afterClose(end::reach));
      case Response.Upgrade upgrade ->
          new Response.Upgrade(upgrade.headers(), upgrade.tunnel().afterClose(end::reach));
      case Response.Content _, Response.LargeContent _ -> {
        client.onResponseEnd(action);
        yield response;
      }
    };
  }

  private void reach() {
    if (!reached.compareAndSet(false, true)) {
      return;
    }
    if (Thread.currentThread().isVirtual()) {
      action.run();
    } else {
      // A thread of the web server must not wait for the audit log.
      Thread.ofVirtual().name("audit-response-end").start(action);
    }
  }

  private WatchBody of(WatchBody body) {
    return new WatchBody() {
      @Override
      public void onMore(Runnable listener) {
        body.onMore(listener);
      }

      @Override
      public Batch take() {
        return body.take();
      }

      @Override
      public void close() {
        body.close();
        reach();
      }

      @Override
      public void fail(Status why) {
        body.fail(why);
      }
    };
  }
}
