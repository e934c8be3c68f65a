package io.binnacle.transport.tls;

import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

  private static final String ALTERNATIVE_NAMES = "2.5.29.17";

  /// Go's names of the signature algorithms with SHA-1, by their OIDs.
  private static final Map<String, String> SHA1 =
      Map.of("1.2.840.113549.1.1.5", "SHA1-RSA", "1.2.840.10045.4.1", "ECDSA-SHA1");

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

  /// The words in the error of a handshake that fails for this defect.
  String refusal() {
    return refusal;
  }

  /// Returns the defect for which a handshake has failed with this error; empty for other reasons.
  public static Optional<CertificateDefect> ofError(String message) {
    return Stream.of(values())
        .filter(defect -> message.contains("x509: " + defect.refusal))
        .findFirst();
  }

  /// Returns the defects of certificates that were accepted, since they were not verified or not
  /// needed for that.
  ///
  /// @param chain what the server has sent, its own certificate first
  public static List<CertificateDefect> of(List<X509Certificate> chain) {
    List<CertificateDefect> defects = new ArrayList<>();
    if (!hasAlternativeNames(chain.getFirst())) {
      defects.add(MISSING_SAN);
    }
    if (chain.stream().anyMatch(one -> sha1Algorithm(one).isPresent() && !isSelfIssued(one))) {
      defects.add(INSECURE_SHA1);
    }
    return List.copyOf(defects);
  }

  static boolean hasAlternativeNames(X509Certificate certificate) {
    return certificate.getExtensionValue(ALTERNATIVE_NAMES) != null;
  }

  /// Returns Go's name of the algorithm by which a certificate is signed, if that uses SHA-1.
  static Optional<String> sha1Algorithm(X509Certificate certificate) {
    return Optional.ofNullable(SHA1.get(certificate.getSigAlgOID()));
  }

  private static boolean isSelfIssued(X509Certificate certificate) {
    return certificate.getIssuerX500Principal().equals(certificate.getSubjectX500Principal());
  }
}
