package io.binnacle.httpserver;

import java.nio.channels.SelectableChannel;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.eclipse.jetty.util.IO;

/// The open sockets of a port, including those for which Jetty is still setting up a connection.
/// Thread-safe.
final class AcceptedChannels {
  private final List<ConnectionListener> listeners;

  /// Guarded by this.
  private final Set<SelectableChannel> open = new HashSet<>();

  AcceptedChannels(List<ConnectionListener> listeners) {
    this.listeners = List.copyOf(listeners);
  }

  synchronized void add(SelectableChannel channel) {
    if (open.add(channel) && open.size() == 1) {
      listeners.forEach(ConnectionListener::firstConnectionOpened);
    }
  }

  /// Closes a socket, unless it is closed already, and forgets it.
  synchronized void close(SelectableChannel channel) {
    IO.close(channel);
    if (open.remove(channel) && open.isEmpty()) {
      listeners.forEach(ConnectionListener::lastConnectionClosed);
    }
  }

  synchronized void closeAll() {
    List.copyOf(open).forEach(this::close);
  }
}
