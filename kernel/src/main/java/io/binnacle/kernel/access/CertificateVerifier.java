package io.binnacle.kernel.access;

import io.binnacle.x509.DistinguishedName;
import java.security.cert.X509Certificate;
import java.util.List;

/// Verifies the client certificates of a request before the authenticators see them. Thread-safe.
@FunctionalInterface
public interface CertificateVerifier {
  /// Verifies a client certificate at the current time.
  ///
  /// @param presented the certificates from the TLS handshake, the client's own first
  Verdict verify(List<X509Certificate> presented);

  /// The result of verifying the certificates of a client.
  sealed interface Verdict {}

  /// The client certificate is valid, or there is none.
  ///
  /// @param chain the client certificate and its intermediate CAs, without the trusted one; empty
  ///   if the client sent none
  record Verified(List<X509Certificate> chain) implements Verdict {
    public Verified {
      chain = List.copyOf(chain);
    }

    /// Returns the organizations (`O`) of the client certificate, which are the user's groups.
    public List<String> organizations() {
      return chain.isEmpty()
          ? List.of()
          : DistinguishedName.subjectOf(chain.getFirst()).organizations();
    }
  }

  /// The client certificate is invalid.
  ///
  /// @param reason for the log
  record Refused(String reason) implements Verdict {}
}
