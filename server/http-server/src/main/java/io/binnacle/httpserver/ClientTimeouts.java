package io.binnacle.httpserver;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;

/// Fails requests whose clients are too slow to send the body or to read the response, even if they
/// keep sending or reading single bytes. Thread-safe.
final class ClientTimeouts {
  private static final long NO_DEADLINE = 0;

  /// The time that a client has to read the response after its request has timed out. If it has not
  /// read it by then, its connection is closed.
  static final Duration ERROR_RESPONSE_TIMEOUT = Duration.ofSeconds(5);

  private final Set<ClientWait> waits = ConcurrentHashMap.newKeySet();

  /// The time limit of one request, which runs while the server waits for the client.
  final class ClientWait implements AutoCloseable {
    private final Request request;
    private volatile long deadline = NO_DEADLINE;
    private boolean closed;
    private volatile boolean timedOut;

    private ClientWait(Request request) {
      this.request = request;
    }

    /// Starts to wait for the client.
    void start(Duration timeout) {
      if (timedOut) {
        return;
      }
      long due = System.nanoTime() + timeout.toNanos();
      // `System.nanoTime()` may be any number, also this one.
      deadline = due == NO_DEADLINE ? 1 : due;
    }

    /// Stops waiting: the client has sent the body or read the response.
    void stop() {
      if (!timedOut) {
        deadline = NO_DEADLINE;
      }
    }

    /// Whether the request has failed because of this time limit.
    boolean hasTimedOut() {
      return timedOut;
    }

    private void check(long now) {
      long due = deadline;
      if (due == NO_DEADLINE || now - due < 0) {
        return;
      }
      synchronized (this) {
        // Jetty may have reused `request` for another request by now.
        if (closed) {
          return;
        }
        if (timedOut) {
          waits.remove(this);
          closeConnection();
        } else {
          start(ERROR_RESPONSE_TIMEOUT);
          timedOut = true;
          request.fail(new TimeoutException("the client took too long"));
        }
      }
    }

    /// Closes the socket without the TLS `close_notify`, which would wait for the client too.
    private void closeConnection() {
      EndPoint endPoint = request.getConnectionMetaData().getConnection().getEndPoint();
      while (endPoint instanceof EndPoint.Wrapper wrapper) {
        endPoint = wrapper.unwrap();
      }
      endPoint.close();
    }

    @Override
    public void close() {
      waits.remove(this);
      synchronized (this) {
        closed = true;
      }
    }
  }

  /// Returns the time limit of a request; the caller closes it when the request ends.
  ClientWait track(Request request) {
    ClientWait wait = new ClientWait(request);
    waits.add(wait);
    return wait;
  }

  /// Fails requests that have timed out. To be called about every second.
  void check() {
    long now = System.nanoTime();
    waits.forEach(wait -> wait.check(now));
  }
}
