package io.binnacle.x509;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The expected values are those of Go 1.26's `x509.ParseCertificateRequest`. Where tags do not
/// match, Go's message continues with the details of its parser.
class CsrTest {
  private static final String PUBLIC_KEY =
      """
      3059301306072a8648ce3d020106082a8648ce3d0301070342000408c01fed85f7804812b76644df387f349455\
      778e21d345e607db79a3d51ab57f46a53e6ea3e3b12756b5037af150821a43d6db7eaa6c72833181ebc05e72ca\
      9d""";

  /// The algorithm and signature for `O=dev, CN=system:masters` without attributes.
  private static final String SIGNATURE =
      """
      300a06082a8648ce3d0403020348003045022053d253fba7e15b3882e6ad49eac7600395793b8f986e1901a851\
      4be43537f50e022100a931e5e26ef9129f885211d5cfd280d27ae423f2d83bfee38ca35b948a0b9de5""";

  private static final String ORGANIZATION = "060355040a";
  private static final String COMMON_NAME = "0603550403";
  private static final String EXTENSION_REQUEST = "06092a864886f70d01090e";
  private static final String SUBJECT_ALT_NAME = "0603551d11";

  /// Returns a DER element in hexadecimal digits.
  private static String der(String tag, String... parts) {
    String content = String.join("", parts);
    int length = content.length() / 2;
    String prefix = length < 0x80 ? "%02x" : length < 0x100 ? "81%02x" : "82%04x";
    return tag + prefix.formatted(length) + content;
  }

  private static String attribute(String type, String value) {
    return der("30", type, value);
  }

  private static String request(String subject, String attributes) {
    return der(
        "30",
        der("30", "020100", der("30", subject), PUBLIC_KEY, der("a0", attributes)),
        SIGNATURE);
  }

  private static String alternativeNames(String names) {
    String extension = der("30", SUBJECT_ALT_NAME, der("04", der("30", names)));
    return der("30", EXTENSION_REQUEST, der("31", der("30", extension)));
  }

  /// Returns a part of the parsed request, or the error.
  private static String read(String request, Function<Csr, Object> part) {
    String pem = PemBlock.encode("CERTIFICATE REQUEST", HexFormat.of().parseHex(request));
    try {
      return part.apply(Csr.parse(pem.getBytes(StandardCharsets.US_ASCII))).toString();
    } catch (CertificateParsingException e) {
      return String.valueOf(e.getMessage());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          UTF8String           | 0c0361c3a9         | [aé]
          PrintableString      | 1302612a           | [a*]
          T61String            | 140261e9           | [aé]
          IA5String            | 16026140           | [a@]
          NumericString        | 12023132           | [12]
          BMPString            | 1e0400610062       | [ab]
          terminated BMPString | 1e06006100620000   | [ab]
          leading space        | 0c022061           | [ a]
          UniversalString      | 1c0400000061       | []
          VisibleString        | 1a0161             | []
          string in pieces     | 2c06040161040162   | []
          invalid UTF-8        | 0c01c0             | asn1: invalid UTF-8 string
          invalid Printable    | 1302615f           | asn1: syntax error: PrintableString contains invalid character
          invalid IA5          | 1601e9             | asn1: syntax error: IA5String contains invalid character
          invalid Numeric      | 120161             | asn1: syntax error: NumericString contains invalid character
          odd BMPString        | 1e03006100         | invalid BMPString
          surrogates           | 1e04d83dde00       | invalid BMPString
          long length          | 0c810161           | asn1: structure error: non-minimal length
          padded length        | 0c82000161         | asn1: structure error: superfluous leading zeros in length
          indefinite length    | 2c800401610000     | asn1: syntax error: indefinite length found (not DER)
          short content        | 0c0261             | asn1: syntax error: data truncated
          """)
  void readsStringsAsGoDoes(String encoding, String value, String expected) {
    String request = request(der("31", attribute(ORGANIZATION, value)), "");

    assertThat(read(request, parsed -> parsed.subject().organizations()))
        .as(encoding)
        .isEqualTo(expected);
  }

  @Test
  void everyAttributeOfARelativeNameCountsInItsEncodedOrder() {
    String subject =
        der(
            "31",
            attribute(ORGANIZATION, "0c0162"),
            attribute(COMMON_NAME, "0c017a"),
            attribute(ORGANIZATION, "0c0161"),
            attribute(COMMON_NAME, "0c0179"));

    assertThat(
            read(
                request(subject, ""),
                parsed -> List.of(parsed.subject().commonName(), parsed.subject().organizations())))
        .isEqualTo("[y, [b, a]]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          82016181016286016387040a000001 | [DNS, EMAIL, URI, IP]
          a203160161                     | []
          88032a0304                     | []
          8201e9                         | x509: SAN dNSName is malformed
          8703010203                     | x509: cannot parse IP address of length 3
          """)
  void readsAlternativeNamesAsGoDoes(String names, String expected) {
    assertThat(read(request("", alternativeNames(names)), CsrTest::kinds)).isEqualTo(expected);
  }

  private static Object kinds(Csr request) {
    return request.alternativeNames().stream().map(SubjectAltName::kind).toList();
  }

  @Test
  void twoListsOfAlternativeNamesAreRejected() {
    String request = request("", alternativeNames("820161") + alternativeNames("820162"));

    assertThat(read(request, CsrTest::kinds))
        .isEqualTo("x509: certificate request contains duplicate requested extensions");
  }

  @Test
  void trailingDataIsRejected() {
    assertThat(read(request("", "") + "00", CsrTest::kinds))
        .isEqualTo("asn1: syntax error: trailing data");
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "06035504030c0e73, Optional.empty",
        "06035504030c0e5a, Optional[x509: ECDSA verification failure]",
        "06035504030c0ec0, asn1: invalid UTF-8 string",
        "58035504030c0e73, asn1: structure error: tags don't match"
      })
  void aChangedSubjectIsRejected(String commonName, String expected) {
    String subject =
        der("31", attribute(ORGANIZATION, "0c03646576"))
            + der("31", der("30", commonName, "797374656d3a6d617374657273"));

    assertThat(read(request(subject, ""), Csr::signatureError)).isEqualTo(expected);
  }

  /// A certificate must identify the user that its CSR named, whatever a text form would trim.
  @ParameterizedTest
  @CsvSource({"0c022061", "0c026120", "0c02610d", "0c026100", "0c022361", "1e06006100620000"})
  void certificatesAndRequestsHaveTheSameSubject(String value) {
    String subject = der("31", attribute(ORGANIZATION, value));
    X500Principal principal = new X500Principal(HexFormat.of().parseHex(der("30", subject)));

    assertThat(DistinguishedName.of(principal).organizations())
        .hasSize(1)
        .hasToString(read(request(subject, ""), parsed -> parsed.subject().organizations()));
  }
}
