package io.binnacle.controllers.hollownode.https;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A Jetty server without a port, which serves the connections of an [HttpsServer] and handles each
/// request on a virtual thread. Thread-safe.
final class HttpsConnections implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HttpsServer.class);
  private static final String THREAD_NAME = "hollow-kubelet";

  /// The platform threads only select, decrypt and parse; they never wait for a client.
  private static final int MAX_PLATFORM_THREADS = 4;

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

  private final Server server;
  private final TlsConnector connector;
  private final ExecutorService requests =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name(THREAD_NAME).factory());

  private HttpsConnections(SSLContext tls, RequestHandler handler, int maxConnections) {
    QueuedThreadPool threads = new QueuedThreadPool(MAX_PLATFORM_THREADS, 1);
    threads.setName(THREAD_NAME);
    threads.setDaemon(true);
    threads.setReservedThreads(0);
    server = new Server(threads, new ScheduledExecutorScheduler(THREAD_NAME, true), null);
    connector = new TlsConnector(server, tls, maxConnections);
    server.addConnector(connector);
    server.setHandler(
        new Handler.Abstract.NonBlocking() {
          @Override
          public boolean handle(Request request, Response response, Callback callback) {
            // Jetty upgrades a connection to WebSocket only after this method has returned.
            HttpExchange exchange = new HttpExchange(request, response, callback);
            requests.execute(() -> serve(handler, exchange));
            return true;
          }
        });
  }

  /// @param maxConnections the limit above which the oldest unauthenticated connection is closed
  static HttpsConnections start(SSLContext tls, RequestHandler handler, int maxConnections) {
    HttpsConnections connections = new HttpsConnections(tls, handler, maxConnections);
    try {
      LifeCycle.start(connections.server);
      return connections;
    } catch (RuntimeException | Error e) {
      connections.close();
      throw e;
    }
  }

  /// Takes over an accepted socket.
  void add(SocketChannel channel) {
    connector.serve(channel);
  }

  private static void serve(RequestHandler handler, HttpExchange exchange) {
    try {
      handler.handle(exchange);
      exchange.complete();
    } catch (IOException | InterruptedException e) {
      LOG.atDebug()
          .addKeyValue("cause", e.getMessage())
          .log("hollow kubelet: the connection to a client failed");
      exchange.abort(e);
    } catch (RuntimeException defect) {
      LOG.atError()
          .setCause(defect)
          .addKeyValue("path", exchange.request().path())
          .log("hollow kubelet: internal error while handling a request; report this as a bug");
      exchange.abort(defect);
    }
  }

  /// Closes all connections, and waits for the threads.
  @Override
  public void close() {
    // On an interrupted thread, Jetty would fail before it has stopped its threads.
    boolean isInterrupted = Thread.interrupted();
    LifeCycle.stop(server);
    requests.shutdownNow();
    try {
      requests.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      isInterrupted = true;
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
