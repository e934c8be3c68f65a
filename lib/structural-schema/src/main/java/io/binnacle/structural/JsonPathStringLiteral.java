package io.binnacle.structural;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/// Replaces the escapes of a quoted string in a JSONPath. Confined to one call.
final class JsonPathStringLiteral {
  private final String text;
  private final char quote;

  /// UTF-8, since an escape can stand for a part of a character: `\xc3\xa4`.
  private final ByteArrayOutputStream plain = new ByteArrayOutputStream();

  private int position;

  private JsonPathStringLiteral(String text, char quote) {
    this.text = text;
    this.quote = quote;
  }

  /// @param text what stands between the quotes
  static String unescape(String text, char quote) throws JsonPathException {
    return new JsonPathStringLiteral(text, quote).unescape();
  }

  private String unescape() throws JsonPathException {
    while (position < text.length()) {
      int backslash = text.indexOf('\\', position);
      String verbatim = text.substring(position, backslash < 0 ? text.length() : backslash);
      if (verbatim.indexOf(quote) >= 0) {
        throw malformed();
      }
      append(verbatim);
      position += verbatim.length();
      if (backslash >= 0) {
        position++;
        appendEscaped();
      }
    }
    return plain.toString(StandardCharsets.UTF_8);
  }

  private void append(String verbatim) {
    plain.writeBytes(verbatim.getBytes(StandardCharsets.UTF_8));
  }

  private void appendEscaped() throws JsonPathException {
    char c = position < text.length() ? text.charAt(position) : 0;
    int escapeIndex = "abfnrtv\\".indexOf(c);
    if (c >= '0' && c <= '7') {
      plain.write(number(3, 8, 0xff));
      return;
    }
    position++;
    if (escapeIndex >= 0) {
      plain.write("\u0007\b\f\n\r\t\u000b\\".charAt(escapeIndex));
    } else if (c == quote) {
      plain.write(quote);
    } else if (c == 'x') {
      plain.write(number(2, 16, 0xff));
    } else if (c == 'u' || c == 'U') {
      int character = number(c == 'u' ? 4 : 8, 16, Character.MAX_CODE_POINT);
      if (character >= Character.MIN_SURROGATE && character <= Character.MAX_SURROGATE) {
        throw malformed();
      }
      append(Character.toString(character));
    } else {
      throw malformed();
    }
  }

  private int number(int digits, int radix, int max) throws JsonPathException {
    long number = 0;
    for (int i = 0; i < digits; i++) {
      char c = position < text.length() ? text.charAt(position++) : 0;
      int digit = c < 0x80 ? Character.digit(c, radix) : -1;
      if (digit < 0) {
        throw malformed();
      }
      number = number * radix + digit;
    }
    if (number > max) {
      throw malformed();
    }
    return (int) number;
  }

  private JsonPathException malformed() {
    return new JsonPathException(
        "unquote string " + quote + text + quote + " error invalid syntax");
  }
}
