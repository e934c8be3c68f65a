package io.binnacle.clients.http;

import io.binnacle.kernel.exchange.ClientConnection;
import io.binnacle.spi.storage.Deadline;
import java.time.Duration;
import java.util.Optional;

/// Closes the connection of a request when the client disconnects or the deadline passes. Does not
/// close it after the response has been read, since it may then serve other requests. Thread-safe.
final class RequestCancellation {
  private final Optional<Deadline> deadline;
  private final Optional<Timeout> timeout;
  private Runnable close = () -> {};
  private State state = State.ACTIVE;

  private enum State {
    ACTIVE,
    CANCELLED,
    COMPLETED
  }

  RequestCancellation(ClientConnection client, Optional<Deadline> deadline) {
    this.deadline = deadline;
    this.timeout = deadline.map(end -> Timeout.after(end.remaining()));
    client.onDisconnect(this::cancel);
    timeout.ifPresent(end -> end.thenRun(this::cancel));
  }

  /// Returns how long connecting may take.
  Duration dialTimeout() {
    return deadline
        .map(Deadline::remaining)
        .filter(remaining -> remaining.compareTo(OutboundConnection.DIAL_TIMEOUT) < 0)
        .orElse(OutboundConnection.DIAL_TIMEOUT);
  }

  /// Sets the action that closes the current connection; runs it at once if the request was
  /// cancelled.
  synchronized void setCloseAction(Runnable action) {
    close = action;
    if (state == State.CANCELLED) {
      action.run();
    }
  }

  /// Closes the connection, unless the request is completed.
  synchronized void cancel() {
    if (state == State.ACTIVE) {
      state = State.CANCELLED;
      timeout.ifPresent(Timeout::close);
      close.run();
    }
  }

  /// Ends the request without closing its connection.
  ///
  /// @return false if the request was cancelled before
  synchronized boolean tryComplete() {
    if (state != State.ACTIVE) {
      return false;
    }
    state = State.COMPLETED;
    timeout.ifPresent(Timeout::close);
    return true;
  }

  synchronized boolean isCancelled() {
    return state == State.CANCELLED;
  }
}
