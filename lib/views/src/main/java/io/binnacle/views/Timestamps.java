package io.binnacle.views;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/// Parses RFC 3339 timestamps. The two layouts that the server writes are read directly, since
/// `DateTimeFormatter` takes many times as long and controllers read the times of every pod.
final class Timestamps {
  /// A `0` stands for any digit.
  private static final String SECONDS = "0000-00-00T00:00:00Z";

  private static final String MICROS = "0000-00-00T00:00:00.000000Z";

  private Timestamps() {}

  /// Returns null if the text is not a timestamp.
  static @Nullable Instant parse(String text) {
    boolean hasMicros = text.length() == MICROS.length();
    try {
      if (!hasLayout(text, hasMicros ? MICROS : SECONDS)) {
        return OffsetDateTime.parse(text).toInstant();
      }
      return LocalDateTime.of(
              number(text, 0, 4),
              number(text, 5, 7),
              number(text, 8, 10),
              number(text, 11, 13),
              number(text, 14, 16),
              number(text, 17, 19),
              hasMicros ? 1000 * number(text, 20, 26) : 0)
          .toInstant(ZoneOffset.UTC);
    } catch (DateTimeException malformed) {
      return null;
    }
  }

  private static boolean hasLayout(String text, String layout) {
    if (text.length() != layout.length()) {
      return false;
    }
    for (int i = 0; i < layout.length(); i++) {
      char c = text.charAt(i);
      if ((c >= '0' && c <= '9' ? '0' : c) != layout.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  private static int number(String text, int start, int end) {
    return Integer.parseInt(text, start, end, 10);
  }
}
