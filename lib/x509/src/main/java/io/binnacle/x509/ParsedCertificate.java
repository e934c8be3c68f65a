package io.binnacle.x509;

import io.binnacle.spi.value.Bytes;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.PublicKey;
import java.security.cert.CertificateParsingException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// An X.509 certificate as Go's `x509.ParseCertificate` reads it. The JDK's parser rejects
/// certificates that are common in Kubernetes, such as those with an empty issuer. Immutable.
public final class ParsedCertificate {
  private static final String MALFORMED = "x509: malformed certificate";
  private static final int VERSION = 0xa0;
  private static final int ISSUER_UNIQUE_ID = 0x81;
  private static final int SUBJECT_UNIQUE_ID = 0x82;
  private static final int EXTENSIONS = 0xa3;
  private static final int UTC_TIME = 0x17;
  private static final int GENERALIZED_TIME = 0x18;
  private static final DateTimeFormatter TIME =
      new DateTimeFormatterBuilder()
          .appendValue(ChronoField.YEAR, 4)
          .appendPattern("MMddHHmm[ss]XX")
          .toFormatter(Locale.ROOT)
          .withResolverStyle(ResolverStyle.STRICT);

  private final Bytes encoded;
  private final int version;
  private final BigInteger serialNumber;
  private final Bytes encodedIssuer;
  private final Instant notBefore;
  private final Instant notAfter;
  private final Bytes encodedSubject;
  private final DistinguishedName subject;
  private final Bytes encodedKey;
  private final Optional<PublicKey> publicKey;
  private final CertificateExtensions extensions;
  private final CertificateSignature signature;

  private ParsedCertificate(Der certificate) throws CertificateParsingException {
    encoded = Bytes.wrap(certificate.encoded());
    Der fields = certificate.next(Der.SEQUENCE);
    version = fields.hasNext(VERSION) ? fields.next().next(Der.INTEGER).count() + 1 : 1;
    if (version < 1 || version > 3) {
      throw new CertificateParsingException("x509: invalid version");
    }
    serialNumber = fields.next(Der.INTEGER).integer();
    if (serialNumber.signum() < 0) {
      throw new CertificateParsingException("x509: negative serial number");
    }
    Der algorithm = fields.next(Der.SEQUENCE);
    if (!Arrays.equals(algorithm.encoded(), certificate.next(Der.SEQUENCE).encoded())) {
      throw new CertificateParsingException(
          "x509: inner and outer signature algorithm identifiers don't match");
    }
    encodedIssuer = Bytes.wrap(fields.next(Der.SEQUENCE).encoded());
    Der validity = fields.next(Der.SEQUENCE);
    notBefore = time(validity.next());
    notAfter = time(validity.next());
    Der name = fields.next(Der.SEQUENCE);
    encodedSubject = Bytes.wrap(name.encoded());
    subject = DistinguishedName.readLeniently(name);
    Der key = fields.next(Der.SEQUENCE);
    encodedKey = Bytes.wrap(key.encoded());
    publicKey = PublicKeys.read(key);
    extensions = version == 3 ? extensions(fields) : CertificateExtensions.NONE;
    signature =
        CertificateSignature.of(
            algorithm, fields.encoded(), certificate.next(Der.BIT_STRING).bits());
  }

  /// Parses a certificate in DER.
  ///
  /// @throws CertificateParsingException with Go's message; for errors in the ASN.1 structure, with
  ///   Go's most general one
  public static ParsedCertificate parse(byte[] der) throws CertificateParsingException {
    try {
      return new ParsedCertificate(Der.sequenceOf(der));
    } catch (CertificateParsingException e) {
      throw String.valueOf(e.getMessage()).startsWith("x509: ")
          ? e
          : new CertificateParsingException(MALFORMED, e);
    }
  }

  private static CertificateExtensions extensions(Der fields) throws CertificateParsingException {
    fields.optional(ISSUER_UNIQUE_ID);
    fields.optional(SUBJECT_UNIQUE_ID);
    return fields.hasNext(EXTENSIONS)
        ? CertificateExtensions.read(fields.next().next(Der.SEQUENCE))
        : CertificateExtensions.NONE;
  }

  private static Instant time(Der element) throws CertificateParsingException {
    String text = new String(element.content(), StandardCharsets.ISO_8859_1);
    String century =
        switch (element.tag()) {
          case UTC_TIME -> text.compareTo("50") < 0 ? "20" : "19";
          case GENERALIZED_TIME -> "";
          default -> throw new CertificateParsingException("x509: unsupported time format");
        };
    try {
      return OffsetDateTime.parse(century + text, TIME).toInstant();
    } catch (DateTimeParseException e) {
      throw new CertificateParsingException(
          "x509: malformed " + (century.isEmpty() ? "GeneralizedTime" : "UTCTime"), e);
    }
  }

  /// Returns the whole certificate in DER.
  public Bytes encoded() {
    return encoded;
  }

  /// Returns the `SubjectPublicKeyInfo` in DER.
  public Bytes encodedKey() {
    return encodedKey;
  }

  /// Returns the key; empty unless it is an RSA, ECDSA or Ed25519 key.
  public Optional<PublicKey> publicKey() {
    return publicKey;
  }

  /// Returns whether the certificate has the extension `subjectAltName`.
  public boolean hasAlternativeNames() {
    return extensions.alternativeNames().isPresent();
  }

  /// Returns the subject alternative names of one kind.
  public List<SubjectAltName> alternativeNames(SubjectAltName.Kind kind) {
    return extensions.names(kind);
  }

  /// Returns whether the basic constraints mark the certificate as that of a CA.
  public boolean isCa() {
    return extensions.basicConstraints().filter(constraints -> constraints.isCa()).isPresent();
  }

  public boolean isSignedWithSha1() {
    return signature.usesSha1();
  }

  /// Returns whether the issuer's name equals the subject's.
  public boolean isSelfIssued() {
    return encodedIssuer.equals(encodedSubject);
  }

  int version() {
    return version;
  }

  BigInteger serialNumber() {
    return serialNumber;
  }

  Bytes encodedIssuer() {
    return encodedIssuer;
  }

  Bytes encodedSubject() {
    return encodedSubject;
  }

  DistinguishedName subject() {
    return subject;
  }

  public Instant notBefore() {
    return notBefore;
  }

  public Instant notAfter() {
    return notAfter;
  }

  CertificateExtensions extensions() {
    return extensions;
  }

  CertificateSignature signature() {
    return signature;
  }
}
