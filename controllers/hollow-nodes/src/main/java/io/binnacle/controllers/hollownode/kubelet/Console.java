package io.binnacle.controllers.hollownode.kubelet;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/// The standard streams of a command.
interface Console {
  boolean isTerminal();

  void out(byte[] content) throws IOException;

  default void out(String text) throws IOException {
    out(text.getBytes(StandardCharsets.UTF_8));
  }

  void err(String text) throws IOException;

  /// Reads a line with its end; empty at the end of the input.
  Optional<String> readLine() throws IOException;

  /// Waits for a time.
  ///
  /// @return false if the client has closed the connection
  boolean pause(Duration time) throws IOException;
}
