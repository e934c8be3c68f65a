package io.binnacle.controllers.hollownode.https;

import java.io.IOException;

/// Handles HTTP requests. Thread-safe.
@FunctionalInterface
public interface RequestHandler {

  /// Answers a request.
  ///
  /// @throws IOException when the connection has failed
  /// @throws InterruptedException when the server ends
  void handle(HttpExchange exchange) throws IOException, InterruptedException;
}
