package io.binnacle.apimachinery.regex;

import io.binnacle.apimachinery.regex.GoPattern.Malformed;
import java.util.HexFormat;
import java.util.function.IntPredicate;

/// A position in a pattern, and the parts of the syntax that do not nest: escapes and character
/// classes. Every forward search either consumes the text that it scanned or ends in an error, so
/// reading takes linear time. Confined to one thread.
final class PatternScanner {
  private static final int END = -1;
  private static final String INVALID_RANGE = "invalid character class range";
  private static final String INVALID_ESCAPE = "invalid escape sequence";

  private final String pattern;

  /// Without this, each `[:` in a class would search the rest of the pattern for a missing `:]`.
  private final int lastPosixClose;

  private int position;

  PatternScanner(String pattern) {
    this.pattern = pattern;
    this.lastPosixClose = pattern.lastIndexOf(":]");
  }

  int position() {
    return position;
  }

  void rewind(int earlier) {
    position = earlier;
  }

  boolean hasMore() {
    return position < pattern.length();
  }

  /// Returns the next code point, or a negative value at the end.
  int peek() {
    return hasMore() ? pattern.codePointAt(position) : END;
  }

  /// Consumes the next code point. Returns a negative value at the end.
  int read() {
    int c = peek();
    position += c == END ? 0 : Character.charCount(c);
    return c;
  }

  /// Consumes the text if it comes next.
  boolean skip(String expected) {
    boolean isNext = pattern.startsWith(expected, position);
    position += isNext ? expected.length() : 0;
    return isNext;
  }

  /// Consumes a delimiter and returns the text before it. If the delimiter is missing, the error
  /// quotes the pattern from `start` to its end.
  String readUntil(String delimiter, String problem, int start) throws Malformed {
    int end = pattern.indexOf(delimiter, position);
    if (end < 0) {
      throw new Malformed(problem, pattern.substring(start));
    }
    String content = pattern.substring(position, end);
    position = end + delimiter.length();
    return content;
  }

  /// Returns an error that quotes the pattern from `start` to the current position.
  Malformed error(String problem, int start) {
    return new Malformed(problem, pattern.substring(start, position));
  }

  /// Returns an error that quotes the whole pattern.
  Malformed error(String problem) {
    return new Malformed(problem, pattern);
  }

  /// Reads a class in brackets.
  CharClass readClass(boolean ignoreCase) throws Malformed {
    int start = position++;
    boolean negated = skip("^");
    CharClass.Builder items = new CharClass.Builder();
    // The first item may be a literal `]`.
    do {
      if (isAtClassEscape()) {
        readClassEscape(items);
      } else if (pattern.startsWith("[:", position) && lastPosixClose >= position + 2) {
        readPosixClass(items);
      } else {
        readRange(items, start);
      }
    } while (!skip("]"));
    return items.build(negated, ignoreCase);
  }

  private void readPosixClass(CharClass.Builder items) throws Malformed {
    int start = position;
    position += 2;
    boolean negated = skip("^");
    String name = readUntil(":]", INVALID_RANGE, start);
    items.addNamed(
        NamedClasses.posix(name).orElseThrow(() -> error(INVALID_RANGE, start)), negated);
  }

  private void readRange(CharClass.Builder items, int classStart) throws Malformed {
    int start = position;
    int first = readClassChar(classStart);
    int last = first;
    if (!pattern.startsWith("-]", position) && skip("-")) {
      last = readClassChar(classStart);
      if (last < first) {
        throw error(INVALID_RANGE, start);
      }
    }
    items.addRange(first, last);
  }

  private int readClassChar(int classStart) throws Malformed {
    if (!hasMore()) {
      throw error("missing closing ]", classStart);
    }
    return readChar();
  }

  /// Returns whether an escape such as `\d` or `\pL` comes next.
  boolean isAtClassEscape() {
    return peek() == '\\'
        && position + 1 < pattern.length()
        && "dDsSwWpP".indexOf(pattern.charAt(position + 1)) >= 0;
  }

  void readClassEscape(CharClass.Builder items) throws Malformed {
    int start = position++;
    int letter = read();
    boolean negated = Character.isUpperCase(letter);
    switch (Character.toLowerCase(letter)) {
      case 'd' -> items.addNamed(NamedClasses.DIGIT, negated);
      case 's' -> items.addNamed(NamedClasses.SPACE, negated);
      case 'w' -> items.addNamed(NamedClasses.WORD, negated);
      default -> {
        String name =
            skip("{")
                ? readUntil("}", INVALID_RANGE, start)
                : hasMore() ? Character.toString(read()) : "";
        boolean hasCaret = name.startsWith("^");
        IntPredicate set =
            NamedClasses.unicode(hasCaret ? name.substring(1) : name)
                .orElseThrow(() -> error(INVALID_RANGE, start));
        items.addNamed(set, negated != hasCaret);
      }
    }
  }

  /// Reads a literal code point, which may be escaped.
  int readChar() throws Malformed {
    int start = position;
    if (!skip("\\")) {
      return read();
    }
    int c = read();
    int value =
        switch (c) {
          case END -> throw new Malformed("trailing backslash at end of expression", "");
          case '0' -> readOctal(c);
          // A single digit would be a backreference.
          case '1', '2', '3', '4', '5', '6', '7' -> isAtOctalDigit() ? readOctal(c) : -1;
          case 'x' -> skip("{") ? readBracedHex() : readTwoHexDigits();
          case 'a' -> 0x07;
          case 'f' -> '\f';
          case 'n' -> '\n';
          case 'r' -> '\r';
          case 't' -> '\t';
          case 'v' -> 0x0b;
          default -> c <= 0x7f && !NamedClasses.ALPHANUMERIC.test(c) ? c : -1;
        };
    if (value < 0) {
      throw error(INVALID_ESCAPE, start);
    }
    return value;
  }

  private boolean isAtOctalDigit() {
    return peek() >= '0' && peek() <= '7';
  }

  private int readOctal(int firstDigit) {
    int value = firstDigit - '0';
    for (int digits = 1; digits < 3 && isAtOctalDigit(); digits++) {
      value = value * 8 + read() - '0';
    }
    return value;
  }

  /// Returns -1 if the digits are invalid.
  private int readTwoHexDigits() {
    int high = readHexDigit();
    int low = readHexDigit();
    return high < 0 || low < 0 ? -1 : high * 16 + low;
  }

  /// Returns -1 if the digits are invalid or missing.
  private int readBracedHex() {
    int value = 0;
    do {
      int digit = readHexDigit();
      value = value * 16 + digit;
      if (digit < 0 || value > Character.MAX_CODE_POINT) {
        return -1;
      }
    } while (!skip("}"));
    return value;
  }

  private int readHexDigit() {
    int c = read();
    return HexFormat.isHexDigit(c) ? HexFormat.fromHexDigit(c) : -1;
  }
}
