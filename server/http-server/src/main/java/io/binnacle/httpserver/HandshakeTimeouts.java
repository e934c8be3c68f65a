package io.binnacle.httpserver;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.NegotiatingServerConnection;

/// Closes connections whose TLS handshake or request headers take too long, even if they arrive
/// byte by byte. Thread-safe.
final class HandshakeTimeouts {
  private final Connector connector;
  private final Duration timeout;

  /// The connections in a handshake at the last check, and when each handshake was first seen.
  private Map<EndPoint, Long> handshakes = new HashMap<>();

  HandshakeTimeouts(Connector connector, Duration timeout) {
    this.connector = connector;
    this.timeout = timeout;
  }

  /// Closes connections that have timed out. To be called about every second.
  synchronized void check() {
    long now = System.nanoTime();
    Map<EndPoint, Long> ongoing = new HashMap<>();
    for (EndPoint endPoint : connector.getConnectedEndPoints()) {
      if (endPoint.getConnection() instanceof SslConnection tls) {
        boolean timedOut =
            switch (tls.getSslEndPoint().getConnection()) {
              case NegotiatingServerConnection _ -> {
                long since = handshakes.getOrDefault(endPoint, now);
                ongoing.put(endPoint, since);
                yield now - since > timeout.toNanos();
              }
              case Http1ConnectionFactory.Http1Connection http -> http.hasLateHeaders(now, timeout);
              case null, default -> false;
            };
        if (timedOut) {
          endPoint.close();
        }
      }
    }
    handshakes = ongoing;
  }
}
