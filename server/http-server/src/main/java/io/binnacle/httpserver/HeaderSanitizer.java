package io.binnacle.httpserver;

import java.nio.charset.StandardCharsets;

/// Replaces characters that the value of a header must not contain: control characters, and
/// characters of more than one byte. Over HTTP/2 one such character would fail the whole response.
final class HeaderSanitizer {
  private HeaderSanitizer() {}

  /// Replaces control characters by blanks, and encodes characters of more than one byte in UTF-8,
  /// as Go does.
  static String sanitize(String value) {
    boolean wide = false;
    boolean clean = !hasSpaceAtEnds(value);
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      wide |= c > 0xff;
      clean &= !isControl(c);
    }
    if (clean && !wide) {
      return value;
    }
    String bytes =
        wide
            ? new String(value.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1)
            : value;
    StringBuilder sanitized = new StringBuilder(bytes.length());
    for (int i = 0; i < bytes.length(); i++) {
      char c = bytes.charAt(i);
      sanitized.append(isControl(c) ? ' ' : c);
    }
    return sanitized.toString().strip();
  }

  private static boolean hasSpaceAtEnds(String value) {
    return !value.isEmpty() && (value.charAt(0) <= ' ' || value.charAt(value.length() - 1) <= ' ');
  }

  private static boolean isControl(char c) {
    return (c < ' ' && c != '\t') || c == 0x7f;
  }
}
