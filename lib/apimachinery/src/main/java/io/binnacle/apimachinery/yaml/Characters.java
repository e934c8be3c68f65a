package io.binnacle.apimachinery.yaml;

/// Decodes the bytes of a YAML text to characters on demand. So nothing after the first document is
/// examined, and an encoding error is reported only when it is reached.
///
/// An instance decodes one text, in one thread.
final class Characters {
  /// The number of bytes that are decoded at once: as many as in go-yaml, so that errors are found
  /// in the same order.
  private static final int CHUNK = 512;

  private enum Encoding {
    UTF_8,
    UTF_16_LITTLE_ENDIAN,
    UTF_16_BIG_ENDIAN
  }

  private final byte[] bytes;
  private final Encoding encoding;
  private final char[] decoded;
  private int position;
  private int decodedLength;

  Characters(byte[] bytes) {
    this.bytes = bytes;
    this.decoded = new char[bytes.length];
    if (startsWith(0xFF, 0xFE)) {
      encoding = Encoding.UTF_16_LITTLE_ENDIAN;
      position = 2;
    } else if (startsWith(0xFE, 0xFF)) {
      encoding = Encoding.UTF_16_BIG_ENDIAN;
      position = 2;
    } else {
      encoding = Encoding.UTF_8;
      position = startsWith(0xEF, 0xBB, 0xBF) ? 3 : 0;
    }
  }

  private boolean startsWith(int... mark) {
    for (int i = 0; i < mark.length; i++) {
      if (i >= bytes.length || (bytes[i] & 0xFF) != mark[i]) {
        return false;
      }
    }
    return true;
  }

  /// Returns the character at an index; 0 after the end. No valid document contains the character
  /// 0.
  char at(int index) throws YamlSyntaxException {
    while (index >= decodedLength && position < bytes.length) {
      decodeChunk();
    }
    return index < decodedLength ? decoded[index] : 0;
  }

  String text(int from, int to) {
    return new String(decoded, from, to - from);
  }

  private void decodeChunk() throws YamlSyntaxException {
    int end = Math.min(bytes.length, position + CHUNK);
    int start = position;
    while (position < end) {
      int characterStart = position;
      int character = encoding == Encoding.UTF_8 ? decodeUtf8(end) : decodeUtf16(end);
      if (position == characterStart) {
        // The character continues in the next chunk, or is incomplete.
        if (characterStart == start) {
          throw new YamlSyntaxException(incompleteMessage());
        }
        return;
      }
      if (!isAllowed(character)) {
        throw new YamlSyntaxException("control characters are not allowed");
      }
      decodedLength += Character.toChars(character, decoded, decodedLength);
    }
  }

  /// Decodes the next character; reads nothing if it continues in the next chunk.
  private int decodeUtf8(int end) throws YamlSyntaxException {
    int lead = bytes[position] & 0xFF;
    int width = lead < 0x80 ? 1 : lead >> 5 == 0b110 ? 2 : lead >> 4 == 0b1110 ? 3 : 4;
    if (width == 4 && lead >> 3 != 0b11110) {
      throw new YamlSyntaxException("invalid leading UTF-8 octet");
    }
    if (position + width > end) {
      return 0;
    }
    int character = width == 1 ? lead : lead & (0x7F >> width);
    for (int i = 1; i < width; i++) {
      int octet = bytes[position + i] & 0xFF;
      if (octet >> 6 != 0b10) {
        throw new YamlSyntaxException("invalid trailing UTF-8 octet");
      }
      character = character << 6 | (octet & 0x3F);
    }
    int minimum =
        switch (width) {
          case 1 -> 0;
          case 2 -> 0x80;
          case 3 -> 0x800;
          default -> 0x10000;
        };
    if (character < minimum) {
      throw new YamlSyntaxException("invalid length of a UTF-8 sequence");
    }
    if (character > Character.MAX_CODE_POINT || (character >= 0xD800 && character <= 0xDFFF)) {
      throw new YamlSyntaxException("invalid Unicode character");
    }
    position += width;
    return character;
  }

  private int decodeUtf16(int end) throws YamlSyntaxException {
    if (position + 2 > end) {
      return 0;
    }
    char unit = utf16Unit(position);
    if (Character.isLowSurrogate(unit)) {
      throw new YamlSyntaxException("unexpected low surrogate area");
    }
    if (!Character.isHighSurrogate(unit)) {
      position += 2;
      return unit;
    }
    if (position + 4 > end) {
      return 0;
    }
    char low = utf16Unit(position + 2);
    if (!Character.isLowSurrogate(low)) {
      throw new YamlSyntaxException("expected low surrogate area");
    }
    position += 4;
    return Character.toCodePoint(unit, low);
  }

  private char utf16Unit(int index) {
    int first = bytes[index] & 0xFF;
    int second = bytes[index + 1] & 0xFF;
    return (char)
        (encoding == Encoding.UTF_16_BIG_ENDIAN ? (first << 8) | second : (second << 8) | first);
  }

  private String incompleteMessage() {
    if (encoding == Encoding.UTF_8) {
      return "incomplete UTF-8 octet sequence";
    }
    return bytes.length - position < 2
        ? "incomplete UTF-16 character"
        : "incomplete UTF-16 surrogate pair";
  }

  private static boolean isAllowed(int c) {
    return c == '\t'
        || c == '\n'
        || c == '\r'
        || (c >= 0x20 && c <= 0x7E)
        || c == 0x85
        || (c >= 0xA0 && c != 0xFFFE && c != 0xFFFF);
  }

  static boolean isBreak(char c) {
    return c == '\r' || c == '\n' || c == 0x85 || c == 0x2028 || c == 0x2029;
  }

  static boolean isBlank(char c) {
    return c == ' ' || c == '\t';
  }

  /// Returns whether a character ends the line or the text.
  static boolean endsLine(char c) {
    return c == 0 || isBreak(c);
  }

  /// Returns whether a character is a blank or ends the line.
  static boolean endsWord(char c) {
    return isBlank(c) || endsLine(c);
  }

  /// Returns whether a character can be in names of anchors, tag handles and directives.
  static boolean isNameCharacter(char c) {
    return (c >= '0' && c <= '9')
        || (c >= 'A' && c <= 'Z')
        || (c >= 'a' && c <= 'z')
        || c == '_'
        || c == '-';
  }
}
