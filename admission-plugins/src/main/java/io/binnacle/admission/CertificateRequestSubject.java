package io.binnacle.admission;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses the subject of a certificate request (PKCS #10), for which the JDK has no parser. Pure.
public final class CertificateRequestSubject {
  private static final Pattern BLOCK =
      Pattern.compile(
          "-----BEGIN CERTIFICATE REQUEST-----(.*?)(-----END CERTIFICATE REQUEST-----|\\z)",
          Pattern.DOTALL);

  /// The header lines that a PEM block may have before its Base64 text.
  private static final Pattern HEADERS = Pattern.compile("(?m)^.*:.*$");

  private static final int SEQUENCE = 0x30;
  private static final int SET = 0x31;
  private static final int INTEGER = 0x02;
  private static final int IDENTIFIER = 0x06;

  /// The object identifier of an organization, 2.5.4.10, in DER.
  private static final byte[] ORGANIZATION = {0x55, 0x04, 0x0a};

  /// The object identifier of a common name, 2.5.4.3, in DER.
  private static final byte[] COMMON_NAME = {0x55, 0x04, 0x03};

  private CertificateRequestSubject() {}

  /// Returns the organizations in the subject, which become the user's groups.
  ///
  /// If the text contains several requests, the organizations of all of them are returned, so that
  /// it does not matter which one a signer uses.
  ///
  /// @param request `spec.request`: PEM in Base64
  /// @return empty when there is no request or one is malformed
  public static Optional<List<String>> organizations(String request) {
    return attributes(request, ORGANIZATION);
  }

  /// Returns the common names in the subject, of which the last becomes the user's name.
  ///
  /// @param request `spec.request`: PEM in Base64
  /// @return empty when there is no request or one is malformed
  public static Optional<List<String>> commonNames(String request) {
    return attributes(request, COMMON_NAME);
  }

  private static Optional<List<String>> attributes(String request, byte[] type) {
    try {
      String pem = new String(decodeBase64(request), StandardCharsets.ISO_8859_1);
      List<String> found = new ArrayList<>();
      Matcher blocks = BLOCK.matcher(pem);
      boolean foundRequest = false;
      // A block without an end takes the rest, so that no later one searches it again.
      while (blocks.find() && !blocks.group(2).isEmpty()) {
        foundRequest = true;
        collect(
            ByteBuffer.wrap(decodeBase64(HEADERS.matcher(blocks.group(1)).replaceAll(""))),
            type,
            found);
      }
      return foundRequest ? Optional.of(found) : Optional.empty();
    } catch (BufferUnderflowException | IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  private static byte[] decodeBase64(String text) {
    return Base64.getDecoder().decode(text.replaceAll("\\s", ""));
  }

  private static void collect(ByteBuffer request, byte[] wantedType, List<String> found) {
    ByteBuffer info = readElement(readElement(request, SEQUENCE), SEQUENCE);
    var _ = readElement(info, INTEGER); // Skips the version.
    ByteBuffer subject = readElement(info, SEQUENCE);
    while (subject.hasRemaining()) {
      ByteBuffer attributes = readElement(subject, SET);
      while (attributes.hasRemaining()) {
        ByteBuffer attribute = readElement(attributes, SEQUENCE);
        byte[] type = bytes(readElement(attribute, IDENTIFIER));
        if (Arrays.equals(type, wantedType)) {
          int stringTag = peekTag(attribute);
          found.add(new String(bytes(readElement(attribute, stringTag)), charset(stringTag)));
        }
      }
    }
  }

  /// Returns the tag of the next DER element without reading the element.
  private static int peekTag(ByteBuffer in) {
    return in.slice().get();
  }

  /// Reads the content of the next DER element, which must have the tag.
  private static ByteBuffer readElement(ByteBuffer in, int tag) {
    if (in.get() != (byte) tag) {
      throw new IllegalArgumentException("expected the DER tag " + tag);
    }
    int length = in.get() & 0xff;
    if (length >= 0x80) {
      int lengthBytes = length & 0x7f;
      if (lengthBytes < 1 || lengthBytes > 3) {
        throw new IllegalArgumentException("invalid DER length");
      }
      length = 0;
      for (int i = 0; i < lengthBytes; i++) {
        length = (length << 8) | (in.get() & 0xff);
      }
    }
    if (length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    ByteBuffer content = in.slice(in.position(), length);
    in.position(in.position() + length);
    return content;
  }

  private static byte[] bytes(ByteBuffer content) {
    byte[] bytes = new byte[content.remaining()];
    content.get(bytes);
    return bytes;
  }

  /// Returns the character encoding of a DER string type. Accepts only the types that Go can parse.
  private static Charset charset(int tag) {
    return switch (tag) {
      case 0x0c -> StandardCharsets.UTF_8; // UTF8String
      case 0x1e -> StandardCharsets.UTF_16BE; // BMPString
      // NumericString, PrintableString, T61String, IA5String
      case 0x12, 0x13, 0x14, 0x16 -> StandardCharsets.ISO_8859_1;
      default -> throw new IllegalArgumentException("unsupported string type: DER tag " + tag);
    };
  }
}
