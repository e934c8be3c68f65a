package io.binnacle.x509;

import static io.binnacle.apimachinery.error.FieldError.quote;

import io.binnacle.x509.CertificateExtensions.BasicConstraints;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// One search for the chains from a certificate to trusted CAs, with the rules and errors of Go's
/// `Certificate.Verify`. Not thread-safe.
final class CertificateChainBuilder {
  /// Limits the work that a server can cause with many certificates of the same name.
  private static final int MAX_SIGNATURE_CHECKS = 100;

  private final CertificatePool roots;
  private final CertificatePool intermediates;
  private final Instant now;
  private final List<List<ParsedCertificate>> found = new ArrayList<>();
  private int signatureChecks;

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
    CertificateChainBuilder search = new CertificateChainBuilder(roots, intermediates, now);
    String error = search.extend(List.of(leaf));
    if (search.found.isEmpty()) {
      throw new CertificateException(error);
    }
    return search.found;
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

  /// Collects the complete chains that start with these certificates.
  ///
  /// @return the error to report if there is none
  private String extend(List<ParsedCertificate> chain) {
    ParsedCertificate child = chain.getLast();
    List<ParsedCertificate> trusted = roots.possibleIssuers(child);
    List<ParsedCertificate> candidates = concat(trusted, intermediates.possibleIssuers(child));
    Optional<String> lastError = Optional.empty();
    String hint = "";
    for (int i = 0; i < candidates.size(); i++) {
      if (++signatureChecks > MAX_SIGNATURE_CHECKS) {
        return "x509: signature check attempts limit reached while verifying certificate chain";
      }
      ParsedCertificate issuer = candidates.get(i);
      if (issuer.publicKey().isEmpty() || chain.stream().anyMatch(one -> isSame(one, issuer))) {
        continue;
      }
      Optional<String> signatureError = signatureError(child, issuer);
      if (signatureError.isPresent()) {
        hint = hint.isEmpty() ? hint(signatureError.get(), issuer) : hint;
        continue;
      }
      boolean isRoot = i < trusted.size();
      lastError = issuerError(issuer, isRoot, chain.size() - 1);
      if (lastError.isPresent()) {
        continue;
      }
      List<ParsedCertificate> longer = concat(chain, List.of(issuer));
      if (isRoot) {
        found.add(longer);
      } else {
        lastError = Optional.of(extend(longer));
      }
    }
    return lastError.orElse("x509: certificate signed by unknown authority" + hint);
  }

  private static List<ParsedCertificate> concat(
      List<ParsedCertificate> first, List<ParsedCertificate> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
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
    if ((issuer.version() == 3 && !isCa(issuer)) || issuer.extensions().forbidsSigning()) {
      return Optional.of(
          "x509: invalid signature: parent certificate cannot sign this kind of certificate");
    }
    return child.signature().error(issuer.publicKey().orElseThrow());
  }

  private static boolean isCa(ParsedCertificate certificate) {
    return certificate.extensions().basicConstraints().filter(BasicConstraints::isCa).isPresent();
  }

  /// @param pathLength the number of intermediate CAs below the issuer
  private Optional<String> issuerError(ParsedCertificate issuer, boolean isRoot, int pathLength) {
    Optional<String> invalid = validityError(issuer, now);
    if (invalid.isPresent()) {
      return invalid;
    }
    if (!isRoot && !isCa(issuer)) {
      return Optional.of("x509: certificate is not authorized to sign other certificates");
    }
    OptionalInt limit =
        issuer
            .extensions()
            .basicConstraints()
            .map(BasicConstraints::maxPathLength)
            .orElse(OptionalInt.empty());
    return pathLength > limit.orElse(Integer.MAX_VALUE)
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
