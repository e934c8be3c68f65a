package io.binnacle.spi;

import java.net.Socket;

/// Counts a plugin's memory against the budgets of the process, so that no client can exhaust the
/// heap through the plugin. Reserve before you build anything whose size a client controls:
///
/// ```java
/// context.memory().reserve(200L * pods.size() * ports.size());
/// ```
///
/// Memory belongs to the *current request*: the API request or reconciliation for which the server
/// has called the plugin. It is released when that ends. Thread-safe. The default methods count
/// nothing.
public interface MemoryAccounting {
  /// For tests, and for code that runs without a server.
  MemoryAccounting NONE = new MemoryAccounting() {};

  /// Releases memory when it is closed, which may happen more than once.
  interface Scope extends AutoCloseable {
    @Override
    void close();
  }

  /// Reserves memory for the current request; does nothing if there is none. Waits for up to a
  /// second if the budget is spent. Never call it after the request has changed anything.
  ///
  /// @throws RuntimeException if there is no room. Let it pass: the client then gets status 429 or
  ///   413, and a reconciliation is retried
  default void reserve(long bytes) {}

  /// Begins a part of the current request whose reservations end with the result.
  default Scope scope() {
    return () -> {};
  }

  /// Does work that a client has requested by other means than the API, such as a port of the
  /// plugin, as a request of its own.
  ///
  /// @param client requests with the same name share one limit
  default <T, X extends Throwable> T asRequestOf(String client, ScopedValue.CallableOp<T, X> work)
      throws X {
    return work.call();
  }

  /// Does work that serves many clients, and so must not count against the current request.
  default <T, X extends Throwable> T outsideRequest(ScopedValue.CallableOp<T, X> work) throws X {
    return work.call();
  }

  /// Counts an accepted connection until the result is closed, which should be when its client has
  /// authenticated. If all such connections exceed their budget, the server closes some sockets.
  default Scope countConnection(Socket socket) {
    return () -> {};
  }
}
