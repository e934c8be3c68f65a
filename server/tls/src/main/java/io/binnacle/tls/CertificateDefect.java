package io.binnacle.tls;

import io.binnacle.x509.ParsedCertificate;
import io.binnacle.x509.ServerCertificateChain;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What Go once accepted in the certificates of servers and now refuses, and kube-apiserver
/// reports.
public enum CertificateDefect {
  MISSING_SAN(
      "missing-san",
      "relies on a legacy Common Name field instead of the SAN extension for subject validation",
      "certificate relies on legacy Common Name field"),
  INSECURE_SHA1(
      "insecure-sha1",
      "uses an insecure SHA-1 signature",
      "cannot verify signature: insecure algorithm");

  private final String id;
  private final String description;
  private final String refusal;

  CertificateDefect(String id, String description, String refusal) {
    this.id = id;
    this.description = description;
    this.refusal = refusal;
  }

  /// Its name in audit annotations.
  public String id() {
    return id;
  }

  /// What the audit log says of the certificate.
  public String description() {
    return description;
  }

  /// Returns the defect for which a handshake has failed with this error; empty for other reasons.
  public static Optional<CertificateDefect> ofError(String message) {
    return Stream.of(values())
        .filter(defect -> message.contains("x509: " + defect.refusal))
        .findFirst();
  }

  /// Returns the defects of certificates that were accepted, since they were not verified or not
  /// needed for that.
  public static List<CertificateDefect> of(ServerCertificateChain chain) {
    List<ParsedCertificate> certificates = chain.certificates();
    List<CertificateDefect> defects = new ArrayList<>();
    if (!certificates.getFirst().hasAlternativeNames()) {
      defects.add(MISSING_SAN);
    }
    if (certificates.stream().anyMatch(one -> one.isSignedWithSha1() && !one.isSelfIssued())) {
      defects.add(INSECURE_SHA1);
    }
    return List.copyOf(defects);
  }
}
