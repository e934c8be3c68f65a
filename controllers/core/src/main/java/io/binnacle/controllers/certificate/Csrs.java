package io.binnacle.controllers.certificate;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.views.certificates.v1.CertificateSigningRequest;
import io.binnacle.views.certificates.v1.CertificateSigningRequestCondition;
import io.binnacle.x509.Csr;
import java.security.cert.CertificateParsingException;
import java.util.Optional;
import java.util.Set;

/// Reads CertificateSigningRequests.
final class Csrs {

  static final String APPROVED = "Approved";
  static final String DENIED = "Denied";
  static final String FAILED = "Failed";

  private Csrs() {}

  static boolean isSigned(CertificateSigningRequest csr) {
    return csr.status().certificate().length() > 0;
  }

  static boolean hasCondition(CertificateSigningRequest csr, String condition) {
    return Conditions.find(csr, condition).isPresent();
  }

  static Optional<Signer> signer(CertificateSigningRequest csr) {
    return Signer.of(csr.spec().signerName());
  }

  static Set<String> usages(CertificateSigningRequest csr) {
    return HashTables.setOf(csr.spec().usages());
  }

  /// Returns the certificate request; empty if it is malformed.
  static Optional<Csr> parse(CertificateSigningRequest csr) {
    try {
      return Optional.of(Csr.of(csr.json()));
    } catch (CertificateParsingException malformed) {
      return Optional.empty();
    }
  }

  /// Returns the object with one more condition. The API server adds its times.
  static CertificateSigningRequest withCondition(
      CertificateSigningRequest csr, String type, String reason, String message) {
    var condition =
        new CertificateSigningRequestCondition()
            .withType(type)
            .withStatus(Conditions.TRUE)
            .withReason(reason)
            .withMessage(message);
    return csr.withStatus(status -> status.withConditions(status.conditions().plus(condition)));
  }
}
