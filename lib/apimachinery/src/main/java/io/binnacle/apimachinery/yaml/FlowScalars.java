package io.binnacle.apimachinery.yaml;

import java.util.HexFormat;

/// Reads plain, single-quoted and double-quoted scalars. All three are words with white space
/// between them, in which line breaks are folded.
final class FlowScalars {
  /// The characters that may follow a backslash, and at the same index what they stand for.
  private static final String ESCAPES = "0abt\tnvfre \"'\\N_LP";

  private static final String ESCAPED =
      "\0\u0007\b\t\t\n\u000B\f\r\u001B \"'\\\u0085\u00A0\u2028\u2029";

  private FlowScalars() {}

  static boolean atPlain(Cursor in, boolean inFlow) throws YamlSyntaxException {
    return switch (in.peek()) {
      case '-' -> !Cursor.endsWord(in.peek(1));
      case '?', ':' -> !inFlow && !Cursor.endsWord(in.peek(1));
      case ',', '[', ']', '{', '}', '#', '&', '*', '!', '|', '>', '\'', '"', '%', '@', '`' -> false;
      default -> !Cursor.endsWord(in.peek());
    };
  }

  /// Reads a plain scalar and the white space after it.
  ///
  /// @param indent the column of the enclosing block collection; -1 if there is none
  static String plain(Cursor in, int indent, boolean inFlow) throws YamlSyntaxException {
    String first = plainWord(in, inFlow);
    StringBuilder text = null;
    while (true) {
      String space = whiteSpace(in, indent, /* folds= */ true);
      boolean isOutside = (!inFlow && in.column() <= indent) || in.atDocumentMarker();
      String word = isOutside || in.peek() == '#' ? "" : plainWord(in, inFlow);
      if (word.isEmpty()) {
        return text == null ? first : text.toString();
      }
      text = (text == null ? new StringBuilder(first) : text).append(space).append(word);
    }
  }

  private static String plainWord(Cursor in, boolean inFlow) throws YamlSyntaxException {
    int start = in.offset();
    while (!Cursor.endsWord(in.peek())
        && !in.atIndicator(':')
        && !(inFlow && in.atAnyOf(",?[]{}"))) {
      in.skip(1);
    }
    return in.textFrom(start);
  }

  /// Reads a scalar from its opening quote to its closing quote.
  static String quoted(Cursor in) throws YamlSyntaxException {
    char quote = in.peek();
    in.skip(1);
    StringBuilder text = new StringBuilder();
    while (true) {
      char c = in.peek();
      if (c == Cursor.END) {
        throw in.malformed("found unexpected end of stream");
      } else if (in.atDocumentMarker()) {
        throw in.malformed("found unexpected document indicator");
      } else if (Cursor.endsWord(c)) {
        text.append(whiteSpace(in, -1, /* folds= */ true));
      } else if (quote == '"' && in.take('\\')) {
        text.append(escape(in));
      } else {
        in.skip(1);
        if (c == quote && !(quote == '\'' && in.take(quote))) {
          return text.toString();
        }
        text.append(c);
      }
    }
  }

  /// Reads what follows a backslash.
  private static String escape(Cursor in) throws YamlSyntaxException {
    char name = in.peek();
    if (Cursor.isBreak(name)) {
      in.takeBreak();
      return whiteSpace(in, -1, /* folds= */ false);
    }
    int simple = ESCAPES.indexOf(name);
    if (simple >= 0) {
      in.skip(1);
      return String.valueOf(ESCAPED.charAt(simple));
    }
    int digits =
        switch (name) {
          case 'x' -> 2;
          case 'u' -> 4;
          case 'U' -> 8;
          default -> throw in.malformed("found unknown escape character");
        };
    in.skip(1);
    int start = in.offset();
    for (int i = 0; i < digits; i++) {
      if (!HexFormat.isHexDigit(in.peek())) {
        throw in.malformed("\\" + name + " must be followed by " + digits + " hexadecimal digits");
      }
      in.skip(1);
    }
    int code = HexFormat.fromHexDigits(in.textFrom(start));
    if (!Character.isValidCodePoint(code) || Character.getType(code) == Character.SURROGATE) {
      throw in.malformed("found invalid Unicode character escape code");
    }
    return Character.toString(code);
  }

  /// Reads white space and returns what it stands for. Blanks around line breaks are dropped.
  ///
  /// @param indent the last column in which a tab may not indent a line
  /// @param folds whether a single newline is a space, and the first of several is dropped
  private static String whiteSpace(Cursor in, int indent, boolean folds)
      throws YamlSyntaxException {
    int start = in.offset();
    while (Cursor.isBlank(in.peek())) {
      in.skip(1);
    }
    if (!Cursor.isBreak(in.peek())) {
      return folds ? in.textFrom(start) : "";
    }
    StringBuilder breaks = new StringBuilder();
    for (char c = in.peek(); c != Cursor.END && Cursor.endsWord(c); c = in.peek()) {
      if (Cursor.isBreak(c)) {
        breaks.append(in.takeBreak());
      } else if (c == '\t' && in.column() <= indent) {
        throw in.malformed("found a tab character that violates indentation");
      } else {
        in.skip(1);
      }
    }
    return folds ? fold(breaks) : breaks.toString();
  }

  /// Returns what consecutive line breaks between two lines of text stand for.
  static String fold(StringBuilder breaks) {
    if (breaks.charAt(0) != '\n') {
      return breaks.toString();
    }
    return breaks.length() == 1 ? " " : breaks.substring(1);
  }
}
