package io.binnacle.controllers.certificate;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.x509.Certificates;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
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
  static Optional<Instant> endOf(ObjectValue request) {
    if (request.items("status", "conditions").isEmpty()) {
      return ObjectMeta.created(request).map(created -> created.plus(WHILE_PENDING));
    }
    return request.objects("status", "conditions").stream()
        .flatMap(condition -> possibleEnds(request, condition))
        .min(Instant::compareTo);
  }

  private static Stream<Instant> possibleEnds(ObjectValue request, ObjectValue condition) {
    Optional<Instant> update = Timestamps.parse(condition.text("lastUpdateTime"));
    return switch (condition.text("type").orElse("")) {
      case Csrs.DENIED, Csrs.FAILED -> update.map(time -> time.plus(AFTER_DECISION)).stream();
      case Csrs.APPROVED ->
          Csrs.isSigned(request)
              ? Stream.concat(
                  update.map(time -> time.plus(AFTER_DECISION)).stream(),
                  certificateEnd(request).stream())
              : update.map(time -> time.plus(WHILE_PENDING)).stream();
      default -> Stream.empty();
    };
  }

  private static Optional<Instant> certificateEnd(ObjectValue request) {
    try {
      byte[] pem = Base64.getDecoder().decode(request.text("status", "certificate").orElse(""));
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
