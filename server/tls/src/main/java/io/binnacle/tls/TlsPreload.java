package io.binnacle.tls;

import io.binnacle.spi.SpiException;
import java.time.Clock;
import java.util.Optional;

/// Initializes the classes for certificates and TLS before a server needs them. Most of the time
/// goes into a table that the JDK computes at the first use of the curve P-256.
public final class TlsPreload {
  private TlsPreload() {}

  /// Makes a certificate and a TLS context in memory, and drops them.
  public static void run() {
    try {
      var _ = CertificateAuthority.create("preload", Clock.systemUTC());
      var _ = ClientTls.unverifiedContext(Optional.empty());
    } catch (SpiException e) {
      // The server reports the same failure when it needs the algorithm.
    }
  }
}
