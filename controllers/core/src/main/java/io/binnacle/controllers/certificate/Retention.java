package io.binnacle.controllers.certificate;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.views.certificates.v1.CertificateSigningRequest;
import io.binnacle.views.certificates.v1.CertificateSigningRequestCondition;
import io.binnacle.x509.Certificates;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/// Calculates how long CertificateSigningRequests are kept.
final class Retention {
  /// For requests that were denied, have failed or were signed.
  private static final Duration AFTER_DECISION = Duration.ofHours(1);

  /// For requests that may still be approved or signed.
  private static final Duration WHILE_PENDING = Duration.ofHours(24);

  private Retention() {}

  /// Returns when a request can be deleted; empty if there is no such time.
  static Optional<Instant> endOf(CertificateSigningRequest csr, KubernetesVersion version) {
    if (csr.status().conditions().isEmpty()) {
      return csr.metadata().creationTimestamp().map(created -> created.plus(WHILE_PENDING));
    }
    return csr.status().conditions().stream()
        .flatMap(condition -> possibleEnds(csr, condition, version))
        .min(Instant::compareTo);
  }

  private static Stream<Instant> possibleEnds(
      CertificateSigningRequest csr,
      CertificateSigningRequestCondition condition,
      KubernetesVersion version) {
    Optional<Instant> update = condition.lastUpdateTime();
    return switch (condition.type()) {
      case Csrs.DENIED, Csrs.FAILED -> update.map(time -> time.plus(AFTER_DECISION)).stream();
      case Csrs.APPROVED ->
          Csrs.isSigned(csr)
              ? Stream.concat(
                  update.map(time -> time.plus(AFTER_DECISION)).stream(),
                  certificateEnd(csr).stream())
              : update
                  .filter(_ -> VersionChange.UNSIGNED_CSRS_EXPIRE.isIn(version))
                  .map(time -> time.plus(WHILE_PENDING))
                  .stream();
      default -> Stream.empty();
    };
  }

  private static Optional<Instant> certificateEnd(CertificateSigningRequest csr) {
    try {
      byte[] pem = csr.status().certificate().toArray();
      return Optional.of(
          Certificates.parse(new String(pem, StandardCharsets.ISO_8859_1))
              .getFirst()
              .getNotAfter()
              .toInstant());
    } catch (CertificateException | IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }
}
