package io.binnacle.spi;

/// Implemented by extensions that can check their configuration before they are started, for
/// example whether the files that it names exist.
public interface Checkable {

  /// Checks the configuration and changes nothing. The command `config check` calls this method on
  /// an instance that is never started. So does a running server before an upgrade or a rollback,
  /// on a second instance with the features of another Kubernetes version.
  ///
  /// @throws SpiException if [Lifecycle#start] would fail, with the same message
  void check() throws SpiException;
}
