package io.binnacle.apimachinery.codec;

import java.util.Locale;

/// The properties of a string that decide in which scalar style `go-yaml` writes it
/// (`yaml_emitter_analyze_scalar`).
///
/// @param hasLineBreaks whether it has line breaks
/// @param mayBePlain whether it can be written without quotes
/// @param mayBeSingleQuoted whether it can be written in single quotes
/// @param mayBeBlock whether it can be written as a block scalar
record YamlScalarAnalysis(
    boolean hasLineBreaks, boolean mayBePlain, boolean mayBeSingleQuoted, boolean mayBeBlock) {
  private static final String INDICATORS = "#,[]{}&*!|>'\"%@`";

  enum Style {
    PLAIN,
    SINGLE_QUOTED,
    DOUBLE_QUOTED,
    LITERAL
  }

  static YamlScalarAnalysis of(String text) {
    if (text.isEmpty()) {
      return new YamlScalarAnalysis(
          /* hasLineBreaks= */ false,
          /* mayBePlain= */ true,
          /* mayBeSingleQuoted= */ true,
          /* mayBeBlock= */ false);
    }
    boolean hasIndicators = text.startsWith("---") || text.startsWith("...") || hasIndicator(text);
    boolean lineBreaks = false;
    boolean unprintable = false;
    boolean breakThenSpace = false;
    boolean spaceThenBreak = false;
    int previous = 'x'; // Neither a space nor a line break.
    for (int i = 0; i < text.length(); i += Character.charCount(previous)) {
      int c = text.codePointAt(i);
      unprintable |= !isPrintable(c);
      lineBreaks |= isBreak(c);
      breakThenSpace |= c == ' ' && isBreak(previous);
      spaceThenBreak |= isBreak(c) && previous == ' ';
      previous = c;
    }
    char first = text.charAt(0);
    char last = text.charAt(text.length() - 1);
    boolean spaceOrBreakAtEdge = first == ' ' || isBreak(first) || last == ' ' || isBreak(last);
    boolean needsEscapes = unprintable || spaceThenBreak;
    return new YamlScalarAnalysis(
        lineBreaks,
        !spaceOrBreakAtEdge && !breakThenSpace && !needsEscapes && !lineBreaks && !hasIndicators,
        !breakThenSpace && !needsEscapes,
        last != ' ' && !needsEscapes);
  }

  /// Returns whether the string, written without quotes, would have a character that YAML reads as
  /// an indicator.
  private static boolean hasIndicator(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean startsWord = i == 0 || isBlank(text.charAt(i - 1)) || isBreak(text.charAt(i - 1));
      boolean endsWord = i + 1 == text.length() || isBlank(text.charAt(i + 1));
      boolean indicator =
          switch (c) {
            case ':' -> endsWord;
            case '?', '-' -> i == 0 && endsWord;
            case '#' -> startsWord;
            default -> i == 0 && INDICATORS.indexOf(c) >= 0;
          };
      if (indicator) {
        return true;
      }
    }
    return false;
  }

  /// Chooses the scalar style.
  ///
  /// @param isKey whether the string is a key
  Style chooseStyle(String text, boolean isKey) {
    if (text.indexOf('\n') >= 0) {
      return mayBeBlock && !isKey ? Style.LITERAL : Style.DOUBLE_QUOTED;
    }
    if (!YamlScalarResolver.isText(text) || (isKey && hasLineBreaks)) {
      return Style.DOUBLE_QUOTED;
    }
    if (mayBePlain) {
      return Style.PLAIN;
    }
    return mayBeSingleQuoted ? Style.SINGLE_QUOTED : Style.DOUBLE_QUOTED;
  }

  private static boolean isBlank(char c) {
    return c == ' ' || c == '\t';
  }

  static boolean isBreak(int c) {
    return c == '\n' || c == '\r' || c == 0x85 || c == 0x2028 || c == 0x2029;
  }

  /// Returns whether `go-yaml` considers a character printable. It escapes all others, including
  /// those of four bytes in UTF-8, such as emoji.
  static boolean isPrintable(int c) {
    return c == '\n'
        || (c >= 0x20 && c <= 0x7e)
        || (c >= 0xa0 && c <= 0xd7ff)
        || (c >= 0xe000 && c <= 0xfffd && c != 0xfeff);
  }

  /// Returns the escape sequence of a character, without the backslash.
  static String escape(int c) {
    return switch (c) {
      case 0 -> "0";
      case 0x07 -> "a";
      case '\b' -> "b";
      case '\t' -> "t";
      case '\n' -> "n";
      case 0x0b -> "v";
      case '\f' -> "f";
      case '\r' -> "r";
      case 0x1b -> "e";
      case '"' -> "\"";
      case '\\' -> "\\";
      case 0x85 -> "N";
      case 0xa0 -> "_";
      case 0x2028 -> "L";
      case 0x2029 -> "P";
      default ->
          String.format(Locale.ROOT, c <= 0xff ? "x%02X" : c <= 0xffff ? "u%04X" : "U%08X", c);
    };
  }
}
