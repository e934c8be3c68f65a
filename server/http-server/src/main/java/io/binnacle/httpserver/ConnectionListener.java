package io.binnacle.httpserver;

/// Learns whether an [HttpServer] has clients. The two methods are called alternately, never at the
/// same time. They must be quick, since the server accepts no connection meanwhile.
interface ConnectionListener {
  /// Called when a server without connections accepts one, before it reads anything from it.
  void firstConnectionOpened();

  /// Called when the only remaining connection has closed, at the latest when the server stops.
  void lastConnectionClosed();
}
