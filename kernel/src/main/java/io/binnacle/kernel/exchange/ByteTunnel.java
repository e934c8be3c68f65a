package io.binnacle.kernel.exchange;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/// Carries the bytes of a connection that was upgraded from HTTP to another protocol.
public interface ByteTunnel extends AutoCloseable {

  /// Sends the client's bytes into the tunnel until the client or the tunnel closes. Called once,
  /// on a thread of its own.
  ///
  /// @param fromClient ends when the client disconnects
  /// @throws IOException when either connection breaks
  void copyFromClient(InputStream fromClient) throws IOException;

  /// Writes the tunnel's bytes to the client until the client or the tunnel closes. Called once, on
  /// a thread of its own.
  ///
  /// @param toClient flushes each write
  /// @throws IOException when either connection breaks
  void copyToClient(OutputStream toClient) throws IOException;

  /// Closes the tunnel, even if it was never used; running calls of [#copyFromClient] and
  /// [#copyToClient] return. Thread-safe; may be called more than once.
  @Override
  void close();

  /// Returns this tunnel with an action that follows each call of [#close].
  default ByteTunnel afterClose(Runnable action) {
    ByteTunnel tunnel = this;
    return new ByteTunnel() {
      @Override
      public void copyFromClient(InputStream fromClient) throws IOException {
        tunnel.copyFromClient(fromClient);
      }

      @Override
      public void copyToClient(OutputStream toClient) throws IOException {
        tunnel.copyToClient(toClient);
      }

      @Override
      public void close() {
        tunnel.close();
        action.run();
      }
    };
  }
}
