package io.binnacle.spi;

/// Reads a value from files, for [PluginContext#watchFiles].
@FunctionalInterface
public interface FileLoader<T> {
  /// Reads the files.
  ///
  /// @throws SpiException if a file cannot be used; the message names the file, and the line if
  ///   there is one
  T load() throws SpiException;
}
