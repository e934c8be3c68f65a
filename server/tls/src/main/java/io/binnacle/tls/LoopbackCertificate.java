package io.binnacle.tls;

import io.binnacle.spi.SpiException;
import java.time.Clock;
import java.util.stream.Stream;

/// A serving certificate for this machine's loopback addresses, from a CA that signs nothing else.
///
/// @param keyPem the private key in PKCS #8
public record LoopbackCertificate(String caPem, String certificatePem, String keyPem) {
  /// Creates the CA and the certificate, and discards the CA's key.
  ///
  /// @param hosts more DNS names for which it is valid
  public static LoopbackCertificate create(String name, Clock clock, String... hosts)
      throws SpiException {
    CertificateAuthority ca = CertificateAuthority.create(name + "-ca", clock);
    CertificateAndKey serving =
        ca.issueServing(
            name,
            Stream.concat(Stream.of("localhost", "127.0.0.1", "::1"), Stream.of(hosts)).toList());
    return new LoopbackCertificate(
        KeyPairFiles.pem(ca.identity().certificate()),
        KeyPairFiles.pem(serving.certificate()),
        Pem.privateKey(serving.pair()));
  }
}
