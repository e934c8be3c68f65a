package io.binnacle.clients.http;

import java.net.ProtocolException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Sends requests over connections that stay open for later requests. Idle connections are closed
/// after a while, so that the pool need not be closed. Thread-safe.
final class ConnectionPool {
  /// As in Go's `http.DefaultTransport`.
  static final Duration IDLE_TIMEOUT = Duration.ofSeconds(90);

  /// As in client-go.
  private static final int MAX_IDLE = 25;

  /// The connection that was used last is the first.
  private final Deque<IdleConnection> idle = new ArrayDeque<>();

  /// Whether the timer runs. There is one for all connections: a timer for each request would cost
  /// more than the rest of keeping its connection.
  private boolean timerRuns;

  /// @param since when it became idle, as `System.nanoTime` counts
  private record IdleConnection(OutboundConnection connection, long since) {
    Duration remaining() {
      return IDLE_TIMEOUT.minusNanos(System.nanoTime() - since);
    }
  }

  @FunctionalInterface
  interface Opener {
    OutboundConnection open() throws OutboundException;
  }

  /// Sends a request, and closes the connection if that fails.
  @FunctionalInterface
  interface Exchange {
    OutboundResponse on(OutboundConnection connection) throws OutboundException;
  }

  /// Sends a request over an idle connection, or else over a new one. If the server has closed the
  /// idle connection, sends the request again: it may then arrive twice.
  ///
  /// @param filter selects the idle connections that suit the request
  OutboundResponse send(
      Supplier<RequestMessage> message,
      Predicate<OutboundConnection> filter,
      Opener opener,
      RequestCancellation cancellation)
      throws OutboundException {
    return exchange(
        connection -> HttpExchange.sendWithoutReadTimeout(message.get(), connection),
        filter,
        opener,
        cancellation);
  }

  /// As [#send], for a caller that sets its own timeouts.
  OutboundResponse exchange(
      Exchange exchange,
      Predicate<OutboundConnection> filter,
      Opener opener,
      RequestCancellation cancellation)
      throws OutboundException {
    Optional<OutboundConnection> kept = take(filter);
    if (kept.isPresent()) {
      cancellation.setCloseAction(kept.get()::close);
      try {
        return exchange.on(kept.get());
      } catch (OutboundException e) {
        if (cancellation.isCancelled() || e.getCause() instanceof ProtocolException) {
          throw e;
        }
      }
    }
    return exchange.on(opener.open());
  }

  /// Takes a connection that can be used again, the one that was used last.
  private Optional<OutboundConnection> take(Predicate<OutboundConnection> filter) {
    for (Optional<IdleConnection> next = remove(filter); next.isPresent(); next = remove(filter)) {
      OutboundConnection connection = next.get().connection();
      if (next.get().remaining().isPositive() && !connection.isStale()) {
        return Optional.of(connection);
      }
      connection.close();
    }
    return Optional.empty();
  }

  private synchronized Optional<IdleConnection> remove(Predicate<OutboundConnection> filter) {
    for (Iterator<IdleConnection> iterator = idle.iterator(); iterator.hasNext(); ) {
      IdleConnection next = iterator.next();
      if (filter.test(next.connection())) {
        iterator.remove();
        return Optional.of(next);
      }
    }
    return Optional.empty();
  }

  /// Ends a request whose response has been read, and keeps its connection if possible.
  void release(OutboundResponse response, RequestCancellation cancellation) {
    if (!response.isConnectionReusable()) {
      cancellation.cancel();
    } else if (cancellation.tryComplete()) {
      keep(response.connection());
    }
  }

  void keep(OutboundConnection connection) {
    add(connection).ifPresent(OutboundConnection::close);
  }

  void closeIdle() {
    for (var next = remove(_ -> true); next.isPresent(); next = remove(_ -> true)) {
      next.get().connection().close();
    }
  }

  /// Returns the connection that no longer fits. That is the oldest, whose address may be gone.
  private synchronized Optional<OutboundConnection> add(OutboundConnection connection) {
    idle.addFirst(new IdleConnection(connection, System.nanoTime()));
    if (!timerRuns) {
      timerRuns = true;
      Timeout.after(IDLE_TIMEOUT).thenRun(this::closeExpired);
    }
    return idle.size() > MAX_IDLE ? Optional.of(idle.removeLast().connection()) : Optional.empty();
  }

  private void closeExpired() {
    removeExpired().forEach(expired -> expired.connection().close());
  }

  private synchronized List<IdleConnection> removeExpired() {
    List<IdleConnection> expired = new ArrayList<>();
    while (!idle.isEmpty() && !idle.getLast().remaining().isPositive()) {
      expired.add(idle.removeLast());
    }
    timerRuns = !idle.isEmpty();
    if (timerRuns) {
      Timeout.after(idle.getLast().remaining()).thenRun(this::closeExpired);
    }
    return expired;
  }
}
