package io.binnacle.x509;

import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.spi.value.Bytes;
import java.math.BigInteger;
import java.security.cert.CertificateParsingException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// A subject alternative name (SAN).
///
/// @param value ASCII text, or the 4 or 16 bytes of an IP address
public record SubjectAltName(Kind kind, Bytes value) {
  private static final int CONTEXT_SPECIFIC = 0x80;
  private static final BigInteger IPV4_MAPPED = BigInteger.valueOf(0xffff);

  /// The kinds of names that Go reads. It ignores all others.
  public enum Kind {
    DNS("DNS", 2, "dNSName"),
    EMAIL("Email", 1, "rfc822Name"),
    IP("IP", 7, "iPAddress"),
    URI("URI", 6, "uniformResourceIdentifier");

    private final String text;
    private final int tag;
    private final String field;

    Kind(String text, int tag, String field) {
      this.text = text;
      this.tag = tag;
      this.field = field;
    }

    /// Returns the name of the kind in Kubernetes' messages.
    public String text() {
      return text;
    }

    /// Returns the number of the kind in X.509's `GeneralName`.
    public int tag() {
      return tag;
    }
  }

  /// Returns the name as Go prints it.
  public String text() {
    return kind == Kind.IP ? addressText(value.unsafeArray()) : value.utf8();
  }

  /// Formats an address of 4 or 16 bytes.
  static String addressText(byte[] address) {
    BigInteger bits = new BigInteger(1, address);
    if (address.length > 4 && bits.shiftRight(Integer.SIZE).equals(IPV4_MAPPED)) {
      return addressText(Arrays.copyOfRange(address, address.length - 4, address.length));
    }
    return new IpAddress(address.length == 4, bits, IpAddress.Form.PLAIN).toString();
  }

  /// Reads the value of the extension `subjectAltName`.
  static List<SubjectAltName> readAll(byte[] extension) throws CertificateParsingException {
    List<SubjectAltName> found = new ArrayList<>();
    Der names = Der.sequenceOf(extension);
    while (names.hasNext()) {
      Der name = names.next();
      for (Kind kind : Kind.values()) {
        if (name.tag() == CONTEXT_SPECIFIC + kind.tag) {
          found.add(validated(kind, name.content()));
        }
      }
    }
    return found;
  }

  private static SubjectAltName validated(Kind kind, byte[] value)
      throws CertificateParsingException {
    if (kind == Kind.IP) {
      if (value.length != 4 && value.length != 16) {
        throw new CertificateParsingException(
            "x509: cannot parse IP address of length " + value.length);
      }
    } else if (IntStream.range(0, value.length).anyMatch(i -> value[i] < 0)) {
      throw new CertificateParsingException("x509: SAN " + kind.field + " is malformed");
    }
    return new SubjectAltName(kind, Bytes.wrap(value));
  }
}
