package io.binnacle.x509;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;

/// The subject of a certificate or CSR, as Go's `pkix.Name`: its attributes that are strings, in
/// the order of their encoding. Immutable.
public final class DistinguishedName {
  public static final String COMMON_NAME = "2.5.4.3";
  public static final String ORGANIZATION = "2.5.4.10";

  private static final int UTF8_STRING = 0x0c;
  private static final int NUMERIC_STRING = 0x12;
  private static final int PRINTABLE_STRING = 0x13;
  private static final int T61_STRING = 0x14;
  private static final int IA5_STRING = 0x16;
  private static final int BMP_STRING = 0x1e;

  private static final Pattern NUMERIC = Pattern.compile("[0-9 ]*");
  private static final Pattern PRINTABLE = Pattern.compile("[-a-zA-Z0-9'()+,./ :=?*&]*");
  private static final Pattern ASCII = Pattern.compile("\\p{ASCII}*");

  private final List<Attribute> attributes;

  private record Attribute(String type, String value) {}

  private DistinguishedName(List<Attribute> attributes) {
    this.attributes = List.copyOf(attributes);
  }

  /// Returns the subject of a certificate. See [#of].
  public static DistinguishedName subjectOf(X509Certificate certificate) {
    return of(certificate.getSubjectX500Principal());
  }

  /// Returns a name that the JDK has parsed. A malformed name has no attributes, so it identifies
  /// nobody.
  public static DistinguishedName of(X500Principal name) {
    try {
      return readLeniently(Der.sequenceOf(name.getEncoded()));
    } catch (CertificateParsingException malformed) {
      return new DistinguishedName(List.of());
    }
  }

  /// Reads the subject of a certificate.
  static DistinguishedName readLeniently(Der name) throws CertificateParsingException {
    // Some CAs put `_` or `@` into a PrintableString, which cannot be misread.
    return read(name, ASCII);
  }

  /// Reads the subject of a CSR.
  ///
  /// @throws CertificateParsingException with Go's message
  static DistinguishedName read(Der name) throws CertificateParsingException {
    return read(name, PRINTABLE);
  }

  private static DistinguishedName read(Der name, Pattern printable)
      throws CertificateParsingException {
    List<Attribute> attributes = new ArrayList<>();
    while (name.hasNext()) {
      Der relativeName = name.next(Der.SET);
      while (relativeName.hasNext()) {
        Der attribute = relativeName.next(Der.SEQUENCE);
        String type = attribute.nextIdentifier();
        text(attribute.next(), printable)
            .ifPresent(value -> attributes.add(new Attribute(type, value)));
      }
    }
    return new DistinguishedName(attributes);
  }

  /// Returns empty for a value that is not of a string type that Go knows.
  private static Optional<String> text(Der value, Pattern printable)
      throws CertificateParsingException {
    byte[] content = value.content();
    return switch (value.tag()) {
      case UTF8_STRING -> Optional.of(utf8(content));
      case NUMERIC_STRING -> Optional.of(restricted(content, NUMERIC, "NumericString"));
      case PRINTABLE_STRING -> Optional.of(restricted(content, printable, "PrintableString"));
      case T61_STRING -> Optional.of(new String(content, StandardCharsets.ISO_8859_1));
      case IA5_STRING -> Optional.of(restricted(content, ASCII, "IA5String"));
      case BMP_STRING -> Optional.of(bmp(content));
      default -> Optional.empty();
    };
  }

  private static String utf8(byte[] content) throws CertificateParsingException {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(content)).toString();
    } catch (CharacterCodingException malformed) {
      throw new CertificateParsingException("asn1: invalid UTF-8 string", malformed);
    }
  }

  private static String restricted(byte[] content, Pattern allowed, String type)
      throws CertificateParsingException {
    String text = new String(content, StandardCharsets.ISO_8859_1);
    if (!allowed.matcher(text).matches()) {
      throw Der.syntaxError(type + " contains invalid character");
    }
    return text;
  }

  /// Drops one terminating U+0000, as Go does.
  private static String bmp(byte[] content) throws CertificateParsingException {
    String text = ByteBuffer.wrap(content).asCharBuffer().toString();
    if (content.length % 2 != 0 || text.chars().anyMatch(DistinguishedName::isOutsideUcs2)) {
      throw new CertificateParsingException("invalid BMPString");
    }
    return text.endsWith("\0") ? text.substring(0, text.length() - 1) : text;
  }

  private static boolean isOutsideUcs2(int unit) {
    return Character.isSurrogate((char) unit)
        || (unit >= 0xfdd0 && unit <= 0xfdef)
        || unit >= 0xfffe;
  }

  /// Returns the object identifiers of the attributes.
  public List<String> types() {
    return attributes.stream().map(Attribute::type).toList();
  }

  /// Returns the values of an attribute.
  ///
  /// @param type its object identifier, such as [#ORGANIZATION]
  public List<String> values(String type) {
    return attributes.stream()
        .filter(attribute -> attribute.type().equals(type))
        .map(Attribute::value)
        .toList();
  }

  /// Returns the last value of an attribute, which is the one that counts in Go; `""` if there is
  /// none.
  public String last(String type) {
    List<String> values = values(type);
    return values.isEmpty() ? "" : values.getLast();
  }

  /// Returns the common name (`CN`), which is the user name; `""` if there is none.
  public String commonName() {
    return last(COMMON_NAME);
  }

  /// Returns the organizations (`O`), which are the user's groups.
  public List<String> organizations() {
    return values(ORGANIZATION);
  }
}
