package io.binnacle.apis.certificates;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.schema.StringFormats;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.PodCertificateRules;
import io.binnacle.spi.value.Value;
import io.binnacle.x509.ParsedCertificate;
import io.binnacle.x509.PemBlock;
import io.binnacle.x509.SubjectAltName;
import java.security.cert.CertificateParsingException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Validates the certificate chain that a signer issues for a PodCertificateRequest, and the times
/// by which the kubelet renews it. The signatures in the chain are not verified, since the server
/// does not know the signer's CA. Like kube-apiserver, most checks stop at the first error.
///
/// @param request the request with its new status
/// @param now the time of the write
record IssuedPodCertificateRules(ValidatedField request, Instant now) {
  private static final int MAX_CHAIN_BYTES = 100 * 1024;
  private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(5);
  private static final Duration REFRESH_MARGIN = Duration.ofMinutes(10);

  void check() {
    ValidatedField chain = status("certificateChain");
    if (NameRules.bytes(chain.text()) > MAX_CHAIN_BYTES) {
      chain.reportTooLong(MAX_CHAIN_BYTES);
      return;
    }
    List<PemBlock> blocks = PemBlock.read(chain.text());
    if (blocks.isEmpty()) {
      chain.reportInvalidString("issued certificate chain must contain at least one certificate");
      return;
    }
    Optional<ParsedCertificate> leaf = parse(blocks.getFirst(), "leaf", PemBlock.CERTIFICATE);
    if (leaf.isEmpty() || !checkLeaf(leaf.get())) {
      return;
    }
    for (PemBlock block : blocks.subList(1, blocks.size())) {
      // Upstream's message has this typing error.
      if (parse(block, "intermediate", "CERTFICATE").isEmpty()) {
        return;
      }
    }
  }

  private ValidatedField status(String name) {
    return request.field("status", name);
  }

  /// Returns the certificate in a block; reports an error if there is none.
  ///
  /// @param role the place of the certificate in the chain, for the message
  /// @param shownType the expected type of the block, for the message
  private Optional<ParsedCertificate> parse(PemBlock block, String role, String shownType) {
    ValidatedField chain = status("certificateChain");
    if (!block.type().equals(PemBlock.CERTIFICATE)) {
      chain.reportInvalid(
          "issued certificate chain must consist entirely of " + shownType + " PEM blocks");
      return Optional.empty();
    }
    try {
      return Optional.of(ParsedCertificate.parse(block.content().unsafeArray()));
    } catch (CertificateParsingException malformed) {
      chain.reportInvalid(role + " certificate does not parse as valid X.509");
      return Optional.empty();
    }
  }

  /// @return whether it is valid
  private boolean checkLeaf(ParsedCertificate leaf) {
    boolean hasValidNames = checkNames(leaf);
    return require(
            isForRequestedKey(leaf),
            status("certificateChain"),
            "leaf certificate was not issued to the requested public key")
        && checkTimesArePresent()
        && hasValidNames
        && checkTimes(leaf.notBefore(), leaf.notAfter());
  }

  private boolean checkNames(ParsedCertificate leaf) {
    boolean isValid = true;
    for (SubjectAltName dns : leaf.alternativeNames(SubjectAltName.Kind.DNS)) {
      String name = dns.text();
      ValidatedField shown = chainShownAs(Value.of(name));
      isValid &=
          require(!name.isEmpty(), shown, "leaf certificate should not contain empty DNSName");
      isValid &=
          require(
              !name.contains(".."), shown, "leaf certificate's DNSName should not contain '..'");
      isValid &=
          require(
              !name.startsWith(".") && !name.endsWith("."),
              shown,
              "leaf certificate's DNSName should not start or end with '.'");
    }
    for (SubjectAltName email : leaf.alternativeNames(SubjectAltName.Kind.EMAIL)) {
      isValid &=
          require(
              StringFormats.isEmail(email.text()),
              chainShownAs(Value.of(email.text())),
              "leaf certificate should not contain invalid EmailAddress");
    }
    return isValid;
  }

  private boolean isForRequestedKey(ParsedCertificate leaf) {
    try {
      return leaf.publicKey().isPresent()
          && leaf.publicKey()
              .equals(PodCertificateRequestRules.requestedKey(request.field("spec")));
    } catch (CertificateParsingException malformed) {
      return false;
    }
  }

  private boolean checkTimesArePresent() {
    String consistent = "must be present and consistent with the issued certificate";
    boolean hasStart = status("notBefore").requireNonEmpty(consistent);
    boolean hasEnd = status("notAfter").requireNonEmpty(consistent);
    boolean hasRefresh =
        status("beginRefreshAt")
            .requireNonEmpty("must be present and in the range [notbefore+10min, notafter-10min]");
    return hasStart && hasEnd && hasRefresh;
  }

  private boolean checkTimes(Instant start, Instant end) {
    ValidatedField notBefore = status("notBefore");
    ValidatedField notAfter = status("notAfter");
    ValidatedField refresh = status("beginRefreshAt");
    return require(
            time(notBefore).equals(start),
            notBefore,
            "must be set to the NotBefore time encoded in the leaf certificate")
        && require(
            Duration.between(start, now).abs().compareTo(MAX_CLOCK_SKEW) < 0,
            notBefore,
            "must be set to within 5 minutes of kube-apiserver's current time")
        && require(
            time(notAfter).equals(end),
            notAfter,
            "must be set to the NotAfter time encoded in the leaf certificate")
        && checkLifetime(Duration.between(start, end))
        && require(
            !time(refresh).isBefore(start.plus(REFRESH_MARGIN)),
            refresh,
            "must be at least 10 minutes after status.notBefore")
        && require(
            !time(refresh).isAfter(end.minus(REFRESH_MARGIN)),
            refresh,
            "must be at least 10 minutes before status.notAfter");
  }

  private boolean checkLifetime(Duration lifetime) {
    // Go prints a duration in nanoseconds, and limits it to the range of a long, as this does.
    ValidatedField shown = chainShownAs(Value.of(TimeUnit.NANOSECONDS.convert(lifetime)));
    long most = request.field("spec", "maxExpirationSeconds").integer().orElse(0);
    return require(
            lifetime.compareTo(PodCertificateRules.MIN_LIFETIME) >= 0,
            shown,
            "leaf certificate lifetime must be >= 1 hour")
        && require(
            lifetime.toSeconds() <= most,
            shown,
            "leaf certificate lifetime must be <= spec.maxExpirationSeconds (" + most + ")");
  }

  private ValidatedField chainShownAs(Value value) {
    return status("certificateChain").withValue(value);
  }

  /// Returns an instant that no certificate has for a year that Go can store but not parse again.
  private static Instant time(ValidatedField field) {
    try {
      return Instant.parse(field.text());
    } catch (DateTimeParseException outOfRange) {
      return Instant.MIN;
    }
  }

  private static boolean require(boolean holds, ValidatedField field, String otherwise) {
    if (!holds) {
      field.reportInvalid(otherwise);
    }
    return holds;
  }
}
