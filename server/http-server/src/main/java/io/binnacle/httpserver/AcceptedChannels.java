package io.binnacle.httpserver;

import java.nio.channels.SelectableChannel;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.eclipse.jetty.util.IO;

/// The open sockets of a port, including those for which Jetty is still setting up a connection.
/// Thread-safe.
final class AcceptedChannels {
  private final Runnable onFirstOpened;
  private final Runnable onLastClosed;

  /// Guarded by this.
  private final Set<SelectableChannel> open = new HashSet<>();

  /// The two callbacks are called alternately, never at the same time. They must be quick, since
  /// the port accepts no connection meanwhile.
  AcceptedChannels(Runnable onFirstOpened, Runnable onLastClosed) {
    this.onFirstOpened = onFirstOpened;
    this.onLastClosed = onLastClosed;
  }

  synchronized void add(SelectableChannel channel) {
    if (open.add(channel) && open.size() == 1) {
      onFirstOpened.run();
    }
  }

  /// Closes a socket, unless it is closed already, and forgets it.
  synchronized void close(SelectableChannel channel) {
    IO.close(channel);
    if (open.remove(channel) && open.isEmpty()) {
      onLastClosed.run();
    }
  }

  synchronized void closeAll() {
    List.copyOf(open).forEach(this::close);
  }
}
