package io.binnacle.x509;

import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Parses X.509 certificates for the JDK's APIs. For files that people edit, see [PemBundle]; for
/// the certificates of servers and their CAs, [ParsedCertificate].
public final class Certificates {
  static final String NONE_FOUND = "data does not contain any valid RSA or ECDSA certificates";

  private Certificates() {}

  /// Returns the certificates of a PEM text in order, as client-go's `ParseCertsPEM`.
  ///
  /// @throws CertificateException if there is none, or one is malformed
  public static List<X509Certificate> parse(String pem) throws CertificateException {
    List<X509Certificate> certificates = new ArrayList<>();
    for (PemBlock block : PemBlock.read(pem)) {
      if (block.isCertificate()) {
        certificates.add(decode(block));
      }
    }
    if (certificates.isEmpty()) {
      throw new CertificateParsingException(NONE_FOUND);
    }
    return certificates;
  }

  static X509Certificate decode(PemBlock block) throws CertificateException {
    byte[] der = block.content().unsafeArray();
    // The JDK would also parse PEM within the block, and ignore trailing data.
    Der.sequenceOf(der);
    return (X509Certificate)
        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
  }

  /// Returns Go's error for a block that is not a certificate; empty if it is one.
  static Optional<String> error(PemBlock block) {
    try {
      ParsedCertificate.parse(block.content().unsafeArray());
      return Optional.empty();
    } catch (CertificateException malformed) {
      return Optional.of(String.valueOf(malformed.getMessage()));
    }
  }
}
