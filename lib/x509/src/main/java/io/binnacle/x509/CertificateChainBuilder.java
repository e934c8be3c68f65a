package io.binnacle.x509;

import static io.binnacle.apimachinery.error.FieldError.quote;

import io.binnacle.x509.CertificateExtensions.BasicConstraints;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// Finds the chains from a certificate to trusted CAs, with the rules and errors of Go's TLS
/// client.
final class CertificateChainBuilder {
  /// Limits the work that a server can cause with many certificates of the same name.
  private static final int MAX_SIGNATURE_CHECKS = 100;

  private final CertificatePool roots;
  private final CertificatePool intermediates;
  private final Instant now;

  /// An incomplete chain, and a certificate that has the name of its next issuer.
  private record Link(List<ParsedCertificate> chain, ParsedCertificate issuer, boolean isRoot) {
    boolean isCandidate() {
      return issuer.publicKey().isPresent() && chain.stream().noneMatch(one -> isSame(one, issuer));
    }

    Optional<String> signatureError() {
      return CertificateChainBuilder.signatureError(chain.getLast(), issuer);
    }

    List<ParsedCertificate> joined() {
      return Stream.concat(chain.stream(), Stream.of(issuer)).toList();
    }
  }

  private CertificateChainBuilder(
      CertificatePool roots, CertificatePool intermediates, Instant now) {
    this.roots = roots;
    this.intermediates = intermediates;
    this.now = now;
  }

  /// Returns at least one chain, each from the leaf to a root. Does not check the leaf itself.
  static List<List<ParsedCertificate>> chains(
      ParsedCertificate leaf, CertificatePool roots, CertificatePool intermediates, Instant now)
      throws CertificateException {
    if (roots.contains(leaf)) {
      return List.of(List.of(leaf));
    }
    return new CertificateChainBuilder(roots, intermediates, now).search(List.of(leaf));
  }

  /// Returns why a certificate is invalid at any position in a chain; empty if it is not.
  static Optional<String> validityError(ParsedCertificate certificate, Instant now) {
    if (certificate.extensions().hasUnhandledCritical()) {
      return Optional.of("x509: unhandled critical extension");
    }
    boolean isEarly = now.isBefore(certificate.notBefore());
    if (!isEarly && !now.isAfter(certificate.notAfter())) {
      return Optional.empty();
    }
    return Optional.of(
        "x509: certificate has expired or is not yet valid: current time "
            + now.truncatedTo(ChronoUnit.SECONDS)
            + (isEarly
                ? " is before " + certificate.notBefore()
                : " is after " + certificate.notAfter()));
  }

  /// Searches depth first, and returns the chains that it finds within the limit.
  private List<List<ParsedCertificate>> search(List<ParsedCertificate> start)
      throws CertificateException {
    List<List<ParsedCertificate>> complete = new ArrayList<>();
    Deque<Link> pending = new ArrayDeque<>(links(start));
    for (int i = 0; i < MAX_SIGNATURE_CHECKS && !pending.isEmpty(); i++) {
      Link link = pending.pop();
      if (link.isCandidate() && issuerError(link).or(link::signatureError).isEmpty()) {
        if (link.isRoot) {
          complete.add(link.joined());
        } else {
          links(link.joined()).reversed().forEach(pending::push);
        }
      }
    }
    if (complete.isEmpty()) {
      throw new CertificateException(
          pending.isEmpty()
              ? explainFailure(start)
              : "x509: signature check attempts limit reached while verifying certificate chain");
    }
    return complete;
  }

  /// Returns the ways to continue a chain, with the roots first.
  private List<Link> links(List<ParsedCertificate> chain) {
    return Stream.concat(
            roots.possibleIssuers(chain.getLast()).stream()
                .map(issuer -> new Link(chain, issuer, /* isRoot= */ true)),
            intermediates.possibleIssuers(chain.getLast()).stream()
                .map(issuer -> new Link(chain, issuer, /* isRoot= */ false)))
        .toList();
  }

  /// Returns why a chain cannot be completed, by following the last valid signature at each level.
  /// Visits only links that the search has visited, so its limit holds here too.
  private String explainFailure(List<ParsedCertificate> chain) {
    List<Link> candidates = links(chain).stream().filter(Link::isCandidate).toList();
    for (Link link : candidates.reversed()) {
      if (link.signatureError().isEmpty()) {
        return issuerError(link).orElseGet(() -> explainFailure(link.joined()));
      }
    }
    return "x509: certificate signed by unknown authority"
        + candidates.stream()
            .findFirst()
            .map(link -> hint(link.signatureError().orElseThrow(), link.issuer))
            .orElse("");
  }

  /// Detects loops among CAs that have signed each other.
  private static boolean isSame(ParsedCertificate one, ParsedCertificate other) {
    return one.encodedSubject().equals(other.encodedSubject())
        && one.encodedKey().equals(other.encodedKey())
        && one.extensions().alternativeNames().equals(other.extensions().alternativeNames());
  }

  private static Optional<String> signatureError(
      ParsedCertificate child, ParsedCertificate issuer) {
    // Certificates before version 3 have no extensions, so they cannot be marked as CAs.
    if ((issuer.version() == 3 && !issuer.isCa()) || issuer.extensions().forbidsSigning()) {
      return Optional.of(
          "x509: invalid signature: parent certificate cannot sign this kind of certificate");
    }
    return child.signature().error(issuer.publicKey().orElseThrow());
  }

  private Optional<String> issuerError(Link link) {
    ParsedCertificate issuer = link.issuer;
    Optional<String> invalid = validityError(issuer, now);
    if (invalid.isPresent()) {
      return invalid;
    }
    if (!link.isRoot && !issuer.isCa()) {
      return Optional.of("x509: certificate is not authorized to sign other certificates");
    }
    OptionalInt limit =
        issuer
            .extensions()
            .basicConstraints()
            .map(BasicConstraints::maxPathLength)
            .orElse(OptionalInt.empty());
    int intermediatesBelow = link.chain.size() - 1;
    return intermediatesBelow > limit.orElse(Integer.MAX_VALUE)
        ? Optional.of("x509: too many intermediates for path length constraint")
        : Optional.empty();
  }

  private static String hint(String error, ParsedCertificate issuer) {
    String name = issuer.subject().commonName();
    if (name.isEmpty()) {
      List<String> organizations = issuer.subject().organizations();
      name = organizations.isEmpty() ? "serial:" + issuer.serialNumber() : organizations.getFirst();
    }
    return " (possibly because of %s while trying to verify candidate authority certificate %s)"
        .formatted(quote(error), quote(name));
  }
}
