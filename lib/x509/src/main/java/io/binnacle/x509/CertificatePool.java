package io.binnacle.x509;

import io.binnacle.spi.value.Bytes;
import java.security.cert.CertificateParsingException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A set of certificates in which to look for issuers, as Go's `x509.CertPool`. Immutable.
public final class CertificatePool {
  private final Set<Bytes> members = new HashSet<>();
  private final Map<Bytes, List<ParsedCertificate>> bySubject = new HashMap<>();

  public CertificatePool(List<ParsedCertificate> certificates) {
    for (ParsedCertificate certificate : certificates) {
      if (members.add(certificate.encoded())) {
        bySubject
            .computeIfAbsent(certificate.encodedSubject(), _ -> new ArrayList<>())
            .add(certificate);
      }
    }
  }

  /// Returns the certificates of a PEM text.
  ///
  /// @throws CertificateParsingException if there is none, or one is malformed
  public static CertificatePool parse(String pem) throws CertificateParsingException {
    List<ParsedCertificate> certificates = new ArrayList<>();
    for (PemBlock block : PemBlock.read(pem)) {
      if (block.isCertificate()) {
        certificates.add(ParsedCertificate.parse(block.content().unsafeArray()));
      }
    }
    if (certificates.isEmpty()) {
      throw new CertificateParsingException(Certificates.NONE_FOUND);
    }
    return new CertificatePool(certificates);
  }

  boolean contains(ParsedCertificate certificate) {
    return members.contains(certificate.encoded());
  }

  /// Returns the certificates that have the name of a certificate's issuer, the likeliest first.
  List<ParsedCertificate> possibleIssuers(ParsedCertificate certificate) {
    Bytes wanted = certificate.extensions().authorityKeyId();
    return bySubject.getOrDefault(certificate.encodedIssuer(), List.of()).stream()
        .sorted(Comparator.comparingInt(ca -> distance(ca.extensions().subjectKeyId(), wanted)))
        .toList();
  }

  private static int distance(Bytes keyId, Bytes wanted) {
    if (keyId.equals(wanted)) {
      return 0;
    }
    return keyId.unsafeArray().length == 0 || wanted.unsafeArray().length == 0 ? 1 : 2;
  }
}
