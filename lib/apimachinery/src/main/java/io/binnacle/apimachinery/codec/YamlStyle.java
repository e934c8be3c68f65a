package io.binnacle.apimachinery.codec;

import java.util.Locale;

/// The ways to write a string in YAML. Kubernetes uses the first that preserves the string.
enum YamlStyle {
  PLAIN(""),
  SINGLE_QUOTED("'"),
  LITERAL(""),
  DOUBLE_QUOTED("\"");

  /// The characters with an escape sequence of their own, and at the same index its letter.
  private static final String ESCAPED = "\0\u0007\b\t\n\u000B\f\r\u001B\"\\\u0085\u2028\u2029";

  private static final String ESCAPES = "0abtnvfre\"\\NLP";

  private final String quote;

  YamlStyle(String quote) {
    this.quote = quote;
  }

  String quote() {
    return quote;
  }

  static YamlStyle of(String text) {
    if (needsEscapes(text)) {
      return DOUBLE_QUOTED;
    }
    if (text.contains("\n")) {
      return text.endsWith(" ") ? DOUBLE_QUOTED : LITERAL;
    }
    if (!YamlScalarResolver.isText(text)) {
      return DOUBLE_QUOTED;
    }
    if (hasBreak(text)) {
      // A reader takes the spaces after a line break for indentation.
      return text.contains("\u2028 ") || text.contains("\u2029 ") ? DOUBLE_QUOTED : SINGLE_QUOTED;
    }
    return looksLikeSyntax(text) ? SINGLE_QUOTED : PLAIN;
  }

  /// Returns whether the text has an unprintable character, or a space at the end of a line.
  private static boolean needsEscapes(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (!isPrintable(c) || (isBreak(c) && i > 0 && text.charAt(i - 1) == ' ')) {
        return true;
      }
    }
    return false;
  }

  private static boolean looksLikeSyntax(String line) {
    String words = line + " ";
    return " #,[]{}&*!|>'\"%@`".indexOf(line.charAt(0)) >= 0
        || words.startsWith("- ")
        || words.startsWith("? ")
        || words.contains(": ")
        || line.startsWith("---")
        || line.startsWith("...")
        || line.contains(" #")
        || line.endsWith(" ");
  }

  /// Returns a character as this style writes it.
  String escape(int c) {
    if (this == SINGLE_QUOTED && c == '\'') {
      return "''";
    }
    if (this != DOUBLE_QUOTED) {
      return Character.toString(c);
    }
    int index = ESCAPED.indexOf(c);
    if (index >= 0) {
      return "\\" + ESCAPES.charAt(index);
    }
    return isPrintable(c)
        ? Character.toString(c)
        : String.format(
            Locale.ROOT, c <= 0xff ? "\\x%02X" : c <= 0xffff ? "\\u%04X" : "\\U%08X", c);
  }

  static boolean hasBreak(String text) {
    return text.chars().anyMatch(YamlStyle::isBreak);
  }

  static boolean isBreak(int c) {
    return c == '\n' || c == '\r' || c == 0x85 || c == 0x2028 || c == 0x2029;
  }

  /// Kubernetes also escapes tabs, and all characters beyond 16 bits, such as emoji.
  private static boolean isPrintable(int c) {
    return c == '\n'
        || (c < 0xfffe
            && c != 0xfeff
            && !Character.isISOControl(c)
            && !Character.isSurrogate((char) c));
  }
}
