package io.binnacle.httpserver;

import java.nio.channels.SelectableChannel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.util.IO;

/// The open sockets of a connector. When Jetty stops, it overlooks those for which it is still
/// setting up a connection; their clients would wait for a handshake in vain. Thread-safe.
final class AcceptedChannels implements SelectorManager.AcceptListener {
  private final Set<SelectableChannel> open = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  @Override
  public void onAccepting(SelectableChannel channel) {
    open.add(channel);
    if (closed) {
      IO.close(channel);
    }
  }

  @Override
  public void onAcceptFailed(SelectableChannel channel, Throwable cause) {
    open.remove(channel);
  }

  @Override
  public void onClosed(SelectableChannel channel) {
    open.remove(channel);
  }

  /// Closes all sockets, also those that are accepted later.
  void closeAll() {
    closed = true;
    open.forEach(IO::close);
  }
}
