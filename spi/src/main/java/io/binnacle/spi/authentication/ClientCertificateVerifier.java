package io.binnacle.spi.authentication;

import io.binnacle.spi.SpiException;
import java.security.cert.X509Certificate;
import java.util.List;

/// Verifies client certificates against other authorities than the server's own, for authenticators
/// that trust only some clients, such as a proxy. Thread-safe.
@FunctionalInterface
public interface ClientCertificateVerifier {

  /// Verifies the chain, the dates and the usage of a client's certificates at the current time.
  ///
  /// @param presented the certificates from [Credentials#presentedChain], the client's own first
  /// @throws SpiException with kind [io.binnacle.spi.ErrorKind#CALLER] when the first is not valid,
  ///   or there is none; the message is for the log
  void verify(List<X509Certificate> presented) throws SpiException;
}
