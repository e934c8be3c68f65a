package io.binnacle.spi;

/// Implemented by extensions that acquire resources at the start and release them at the end.
///
/// The server calls `start` before it uses the instance, and `close` once after the last use, even
/// if `start` has failed.
public interface Lifecycle extends AutoCloseable {

  /// Acquires what the extension needs: files, threads, connections.
  ///
  /// @throws SpiException when the extension cannot work; the server then refuses to start and
  ///   prints the message, which therefore must name the setting or file that is the cause
  default void start() throws SpiException {}

  /// Releases everything. Must return within ten seconds and must not throw.
  @Override
  default void close() {}
}
