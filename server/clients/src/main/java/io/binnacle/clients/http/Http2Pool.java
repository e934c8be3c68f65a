package io.binnacle.clients.http;

import io.binnacle.spi.storage.Deadline;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/// The HTTP/2 connections to one server, which is usually one. Thread-safe; blocks.
final class Http2Pool {
  /// Held while a connection opens, so that concurrent requests share it.
  private final ReentrantLock lock = new ReentrantLock();

  private final List<Http2Connection> connections = new ArrayList<>();
  private volatile boolean isRefused;

  /// How to send one request.
  sealed interface Route {}

  /// A reserved stream.
  ///
  /// @param isNew whether the connection was opened for this request
  record Stream(Http2Connection connection, boolean isNew) implements Route {}

  /// The server has chosen HTTP/1.1, and is not offered HTTP/2 again.
  ///
  /// @param opened the connection on which it did so, if it was opened for this request
  record Http1(Optional<OutboundConnection> opened) implements Route {}

  /// @param opener opens a connection that offers HTTP/2
  Route take(ConnectionPool.Opener opener, Deadline deadline) throws OutboundException {
    if (isRefused) {
      return new Http1(Optional.empty());
    }
    lockWithin(deadline);
    try {
      connections.removeIf(Http2Connection::isRetired);
      for (Http2Connection connection : connections) {
        if (connection.tryReserve()) {
          return new Stream(connection, /* isNew= */ false);
        }
      }
      return isRefused ? new Http1(Optional.empty()) : open(opener);
    } finally {
      lock.unlock();
    }
  }

  void retireAll() {
    lock.lock();
    try {
      connections.forEach(Http2Connection::retire);
    } finally {
      lock.unlock();
    }
  }

  private void lockWithin(Deadline deadline) throws OutboundException {
    try {
      if (!lock.tryLock(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS)) {
        throw OutboundException.whileConnecting(
            "context deadline exceeded", new SocketTimeoutException());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw OutboundException.whileConnecting("context canceled", e);
    }
  }

  private Route open(ConnectionPool.Opener opener) throws OutboundException {
    OutboundConnection opened = opener.open();
    if (!opened.isHttp2()) {
      isRefused = true;
      return new Http1(Optional.of(opened));
    }
    try {
      connections.add(Http2Connection.start(opened));
    } catch (IOException e) {
      opened.close();
      throw GoNetworkErrors.exchangeError(e);
    }
    return new Stream(connections.getLast(), /* isNew= */ true);
  }
}
