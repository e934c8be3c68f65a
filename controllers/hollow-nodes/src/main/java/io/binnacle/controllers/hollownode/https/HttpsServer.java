package io.binnacle.controllers.hollownode.https;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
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

/// A Jetty server that listens on several ports and handles each request on a virtual thread. The
/// number of its threads does not depend on the number of ports. Thread-safe.
public final class HttpsServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HttpsServer.class);
  private static final String THREAD_NAME = "hollow-kubelet";

  /// The platform threads only select, decrypt and parse; they never wait for a client.
  private static final int MAX_PLATFORM_THREADS = 4;

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

  private final Server server;
  private final MultiPortConnector connector;
  private final ExecutorService requests =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name(THREAD_NAME).factory());

  private HttpsServer(SSLContext tls, RequestHandler handler, int maxConnections) {
    QueuedThreadPool threads = new QueuedThreadPool(MAX_PLATFORM_THREADS, 1);
    threads.setName(THREAD_NAME);
    threads.setDaemon(true);
    threads.setReservedThreads(0);
    server = new Server(threads, new ScheduledExecutorScheduler(THREAD_NAME, true), null);
    connector = new MultiPortConnector(server, tls, maxConnections);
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

  /// Starts a server.
  ///
  /// @param ports at least one; 0 stands for a free port
  /// @param maxConnections the limit for all ports together; further connections are closed
  /// @throws SpiException if the address or a port cannot be used
  public static HttpsServer start(
      String address,
      List<Integer> ports,
      SSLContext tls,
      RequestHandler handler,
      int maxConnections)
      throws SpiException {
    HttpsServer https = new HttpsServer(tls, handler, maxConnections);
    try {
      for (int port : ports) {
        https.connector.bind(address, port);
      }
      https.server.start();
      return https;
    } catch (SpiException e) {
      https.close();
      throw e;
    } catch (Exception e) {
      https.close();
      throw new SpiException(
          ErrorKind.INTERNAL, "LISTEN", "cannot start the kubelet API for hollow nodes", e);
    }
  }

  /// Returns the ports that the server listens on, in the requested order.
  public List<Integer> ports() {
    return connector.ports();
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

  /// Closes all ports and connections, and waits for the threads.
  @Override
  public void close() {
    // On an interrupted thread, Jetty would fail before it has stopped its threads.
    boolean isInterrupted = Thread.interrupted();
    LifeCycle.stop(server);
    connector.close(); // Jetty does not close the ports of a server that has not started.
    requests.shutdownNow();
    try {
      var _ = requests.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      isInterrupted = true;
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
