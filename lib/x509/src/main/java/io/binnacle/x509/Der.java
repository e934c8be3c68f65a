package io.binnacle.x509;

import java.math.BigInteger;
import java.security.cert.CertificateParsingException;
import java.util.Arrays;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;

/// A DER element, and a cursor over the elements within it. Not thread-safe.
///
/// Bouncy Castle also accepts BER, such as a string in several pieces, where Go sees no value at
/// all. This reader accepts no encoding that Go rejects.
final class Der {
  static final int BOOLEAN = 0x01;
  static final int INTEGER = 0x02;
  static final int BIT_STRING = 0x03;
  static final int OCTET_STRING = 0x04;
  static final int SEQUENCE = 0x30;
  static final int SET = 0x31;

  private static final int OBJECT_IDENTIFIER = 0x06;
  private static final int LONG_TAG = 0x1f;
  private static final int LONG_LENGTH = 0x80;
  private static final int MAX_LENGTH_BYTES = 3;

  private final byte[] bytes;
  private final int start;
  private final int contentStart;
  private final int end;
  private int position;

  private Der(byte[] bytes, int start, int contentStart, int end) {
    this.bytes = bytes;
    this.start = start;
    this.contentStart = contentStart;
    this.end = end;
    this.position = contentStart;
  }

  /// Reads a value from an element.
  @FunctionalInterface
  interface Reader<T> {
    T read(Der element) throws CertificateParsingException;
  }

  /// Returns the SEQUENCE that the bytes consist of.
  static Der sequenceOf(byte[] bytes) throws CertificateParsingException {
    return of(bytes, SEQUENCE);
  }

  /// Returns the element that the bytes consist of.
  static Der of(byte[] bytes, int tag) throws CertificateParsingException {
    Der input = new Der(bytes, 0, 0, bytes.length);
    Der element = input.next(tag);
    if (input.hasNext()) {
      throw syntaxError("trailing data");
    }
    return element;
  }

  /// Returns the identifier octet: class, constructed bit and number.
  int tag() {
    return bytes[start] & 0xff;
  }

  byte[] content() {
    return Arrays.copyOfRange(bytes, contentStart, end);
  }

  /// Returns the whole element, with its tag and length.
  byte[] encoded() {
    return Arrays.copyOfRange(bytes, start, end);
  }

  /// Returns the content as an INTEGER.
  BigInteger integer() throws CertificateParsingException {
    byte[] content = content();
    if (content.length == 0 || new BigInteger(content).toByteArray().length != content.length) {
      throw structureError("integer not minimally-encoded");
    }
    return new BigInteger(content);
  }

  /// Returns the content as an INTEGER that is not negative, capped at the largest `int`.
  int count() throws CertificateParsingException {
    BigInteger value = integer();
    if (value.signum() < 0) {
      throw structureError("negative integer");
    }
    return value.min(BigInteger.valueOf(Integer.MAX_VALUE)).intValue();
  }

  /// Returns the content as a BIT STRING, padded with zeros to whole bytes.
  byte[] bits() throws CertificateParsingException {
    int padding = contentStart < end ? bytes[contentStart] : -1;
    if (padding < 0 || padding >= Byte.SIZE || (bytes[end - 1] & ((1 << padding) - 1)) != 0) {
      throw syntaxError("invalid padding bits in BIT STRING");
    }
    return Arrays.copyOfRange(bytes, contentStart + 1, end);
  }

  boolean hasNext() {
    return position < end;
  }

  boolean hasNext(int tag) {
    return hasNext() && (bytes[position] & 0xff) == tag;
  }

  Der next(int tag) throws CertificateParsingException {
    if (hasNext() && !hasNext(tag)) {
      throw structureError("tags don't match");
    }
    return next();
  }

  Der next() throws CertificateParsingException {
    if (!hasNext()) {
      throw syntaxError("sequence truncated");
    }
    int elementStart = position;
    if ((nextByte() & LONG_TAG) == LONG_TAG) {
      throw structureError("tags don't match");
    }
    int length = nextLength();
    if (length > end - position) {
      throw syntaxError("data truncated");
    }
    Der element = new Der(bytes, elementStart, position, position + length);
    position += length;
    return element;
  }

  /// Returns the next element if it has the tag.
  Optional<Der> optional(int tag) throws CertificateParsingException {
    return hasNext(tag) ? Optional.of(next()) : Optional.empty();
  }

  /// Reads an optional BOOLEAN whose default is false.
  boolean nextFlag() throws CertificateParsingException {
    if (!hasNext(BOOLEAN)) {
      return false;
    }
    byte[] content = next().content();
    if (content.length != 1 || (content[0] != 0 && content[0] != -1)) {
      throw syntaxError("invalid boolean");
    }
    return content[0] != 0;
  }

  /// Returns the next element, an object identifier, in dotted form.
  String nextIdentifier() throws CertificateParsingException {
    try {
      return ASN1ObjectIdentifier.fromContents(next(OBJECT_IDENTIFIER).content()).getId();
    } catch (IllegalArgumentException malformed) {
      throw syntaxError("invalid object identifier");
    }
  }

  private int nextLength() throws CertificateParsingException {
    int first = nextByte();
    if (first < LONG_LENGTH) {
      return first;
    }
    int count = first - LONG_LENGTH;
    if (count == 0) {
      throw syntaxError("indefinite length found (not DER)");
    }
    if (count > MAX_LENGTH_BYTES) {
      throw structureError("length too large");
    }
    int length = 0;
    for (int i = 0; i < count; i++) {
      length = (length << Byte.SIZE) | nextByte();
      if (length == 0) {
        throw structureError("superfluous leading zeros in length");
      }
    }
    if (length < LONG_LENGTH) {
      throw structureError("non-minimal length");
    }
    return length;
  }

  private int nextByte() throws CertificateParsingException {
    if (!hasNext()) {
      throw syntaxError("truncated tag or length");
    }
    return bytes[position++] & 0xff;
  }

  static CertificateParsingException syntaxError(String message) {
    return new CertificateParsingException("asn1: syntax error: " + message);
  }

  static CertificateParsingException structureError(String message) {
    return new CertificateParsingException("asn1: structure error: " + message);
  }
}
