package io.binnacle.audit;

import io.binnacle.kernel.exchange.ByteTunnel;
import io.binnacle.kernel.exchange.ClientConnection;
import io.binnacle.kernel.exchange.ProxiedBody;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.exchange.WatchBody;
import io.binnacle.spi.model.Status;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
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
              proxied.status(), proxied.contentType(), proxied.headers(), end.of(proxied.body()));
      case Response.Upgrade upgrade ->
          new Response.Upgrade(upgrade.headers(), end.of(upgrade.tunnel()));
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

  private ProxiedBody of(ProxiedBody body) {
    return new ProxiedBody() {
      @Override
      public List<byte[]> next() throws InterruptedException {
        return body.next();
      }

      @Override
      public void close() {
        body.close();
        reach();
      }
    };
  }

  private ByteTunnel of(ByteTunnel tunnel) {
    return new ByteTunnel() {
      @Override
      public void copyFromClient(InputStream fromClient) throws IOException {
        tunnel.copyFromClient(fromClient);
      }

      @Override
      public void copyToClient(OutputStream toClient) throws IOException {
        tunnel.copyToClient(toClient);
      }

      @Override
      public void close() {
        tunnel.close();
        reach();
      }
    };
  }
}
