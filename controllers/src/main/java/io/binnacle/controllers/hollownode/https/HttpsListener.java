package io.binnacle.controllers.hollownode.https;

import io.binnacle.controllers.meta.ConcurrentCalls;
import io.binnacle.spi.SpiException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.SocketException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Accepts HTTPS connections at one address. Owns the threads of its connections, and ends them.
/// Thread-safe.
public final class HttpsListener implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HttpsListener.class);
  private static final int BACKLOG = 128;
  private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(90);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

  /// The delay after a failed accept, whose cause can persist, for example a lack of file
  /// descriptors.
  private static final Duration ACCEPT_RETRY = Duration.ofMillis(100);

  private final SSLServerSocket server;
  private final RequestHandler handler;
  private final Semaphore connectionPermits;
  private final Thread acceptor;

  /// The connections with their threads.
  private final Map<SSLSocket, Thread> connections = new ConcurrentHashMap<>();

  private HttpsListener(
      SSLServerSocket server, RequestHandler handler, Semaphore connectionPermits) {
    this.server = server;
    this.handler = handler;
    this.connectionPermits = connectionPermits;
    this.acceptor = Thread.ofVirtual().name("hollow-kubelet").unstarted(this::accept);
  }

  /// Begins to listen.
  ///
  /// @param port 0 for a free one
  /// @param connectionPermits one for each connection; when there is none left, new connections are
  ///   closed
  /// @throws SpiException when the address cannot be used
  public static HttpsListener open(
      String address, int port, SSLContext tls, RequestHandler handler, Semaphore connectionPermits)
      throws SpiException {
    try {
      SSLServerSocket server =
          (SSLServerSocket)
              tls.getServerSocketFactory()
                  .createServerSocket(port, BACKLOG, InetAddress.getByName(address));
      server.setWantClientAuth(true);
      HttpsListener listener = new HttpsListener(server, handler, connectionPermits);
      listener.acceptor.start();
      return listener;
    } catch (IOException e) {
      throw SpiException.misconfigured(
          "hollow nodes cannot listen at " + address + ":" + port + ": " + e.getMessage());
    }
  }

  public int port() {
    return server.getLocalPort();
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        SSLSocket socket = (SSLSocket) server.accept();
        if (!connectionPermits.tryAcquire()) {
          closeQuietly(socket);
          continue;
        }
        Thread thread =
            Thread.ofVirtual().name("hollow-kubelet-connection").unstarted(() -> serve(socket));
        connections.put(socket, thread);
        thread.start();
      } catch (IOException e) {
        if (!server.isClosed()) {
          LOG.atWarn()
              .addKeyValue("cause", e.getMessage())
              .log("cannot accept a connection to the kubelet of the hollow nodes; trying again");
          LockSupport.parkNanos(ACCEPT_RETRY.toNanos());
        }
      }
    }
  }

  private void serve(SSLSocket socket) {
    try (socket) {
      socket.setTcpNoDelay(true);
      Thread handshakeTimeout = closeAfter(HANDSHAKE_TIMEOUT, socket);
      socket.startHandshake();
      handshakeTimeout.interrupt();
      InputStream input = new BufferedInputStream(socket.getInputStream());
      OutputStream output = new BufferedOutputStream(socket.getOutputStream());
      RequestReader reader = new RequestReader(input, certificates(socket));
      boolean isOpen = true;
      while (isOpen) {
        socket.setSoTimeout(0);
        Thread idleTimeout = closeAfter(IDLE_TIMEOUT, socket);
        Optional<HttpRequest> request = reader.read();
        idleTimeout.interrupt();
        if (request.isEmpty()) {
          return;
        }
        HttpExchange exchange = new HttpExchange(request.get(), socket, input, output);
        handler.handle(exchange);
        isOpen = exchange.isReusable();
      }
    } catch (IOException e) {
      LOG.atDebug()
          .addKeyValue("cause", e.getMessage())
          .log("a client's connection to the kubelet of the hollow nodes failed");
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException defect) {
      LOG.atError()
          .setCause(defect)
          .log("cannot answer a request to the kubelet of the hollow nodes");
    } finally {
      connections.remove(socket);
      connectionPermits.release();
    }
  }

  /// Closes a connection after a time, unless the returned thread is interrupted before. A timeout
  /// of the socket would start again with each byte of a slow client.
  private static Thread closeAfter(Duration time, SSLSocket socket) {
    return Thread.ofVirtual()
        .name("hollow-kubelet-timeout")
        .start(
            () -> {
              try {
                Thread.sleep(time);
                end(socket);
              } catch (InterruptedException inTime) {
                Thread.currentThread().interrupt();
              }
            });
  }

  private static List<X509Certificate> certificates(SSLSocket socket) {
    try {
      return Stream.of(socket.getSession().getPeerCertificates())
          .map(X509Certificate.class::cast)
          .toList();
    } catch (SSLPeerUnverifiedException none) {
      return List.of();
    }
  }

  /// Closes all connections, and waits for their threads.
  @Override
  public void close() {
    closeQuietly(server);
    long end = System.nanoTime() + CLOSE_TIMEOUT.toNanos();
    try {
      join(acceptor, end);
      Map<SSLSocket, Thread> open = Map.copyOf(connections);
      // In parallel, since a client that does not read delays the closing of its connection.
      open.values().forEach(Thread::interrupt);
      var _ = ConcurrentCalls.forEach(open.keySet(), HttpsListener::end);
      for (Thread thread : open.values()) {
        join(thread, end);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void join(Thread thread, long end) throws InterruptedException {
    var _ = thread.join(Duration.ofNanos(Math.max(1, end - System.nanoTime())));
  }

  private static void end(SSLSocket socket) {
    try {
      // A client that does not read must not keep the socket open.
      socket.setSoLinger(true, 1);
    } catch (SocketException alreadyClosed) {
      return;
    }
    closeQuietly(socket);
  }

  private static void closeQuietly(Closeable socket) {
    try {
      socket.close();
    } catch (IOException alreadyBroken) {
      LOG.atDebug()
          .addKeyValue("cause", alreadyBroken.getMessage())
          .log("cannot close a socket of the hollow nodes' kubelet");
    }
  }
}
