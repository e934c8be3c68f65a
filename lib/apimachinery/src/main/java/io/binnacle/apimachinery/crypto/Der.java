package io.binnacle.apimachinery.crypto;

import java.security.cert.CertificateParsingException;
import java.util.Arrays;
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

  /// Returns the SEQUENCE that the bytes consist of.
  static Der sequenceOf(byte[] bytes) throws CertificateParsingException {
    Der input = new Der(bytes, 0, 0, bytes.length);
    Der sequence = input.next(SEQUENCE);
    if (input.hasNext()) {
      throw syntaxError("trailing data");
    }
    return sequence;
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
