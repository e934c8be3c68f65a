package io.binnacle.apimachinery.codec;

import java.util.Optional;

/// Finds the syntax error in malformed JSON and reports it with the message of Go's
/// `encoding/json`. The oracle for the errors of [JsonTreeParser]. Confined to one thread.
final class JsonSyntaxChecker {
  private static final String UNEXPECTED_END = "unexpected end of JSON input";
  private static final String BEGINNING = "looking for beginning of value";

  private final byte[] json;
  private int position;
  private int depth;

  private JsonSyntaxChecker(byte[] json) {
    this.json = json;
  }

  /// Returns the first error; empty if Go would accept the document.
  static Optional<String> error(byte[] json) {
    JsonSyntaxChecker checker = new JsonSyntaxChecker(json);
    try {
      checker.checkValue();
      checker.skipWhitespace();
      return checker.atEnd()
          ? Optional.empty()
          : Optional.of(checker.unexpectedByte("after top-level value").message);
    } catch (SyntaxException e) {
      return Optional.of(e.message);
    }
  }

  /// Thrown to end the scan at the first error.
  private static final class SyntaxException extends Exception {
    private static final long serialVersionUID = 1L;
    private final String message;

    SyntaxException(String message) {
      super(message, null, false, false);
      this.message = message;
    }
  }

  private void checkValue() throws SyntaxException {
    skipWhitespace();
    int c = next();
    switch (c) {
      case '{' -> {
        descend();
        checkObject();
        depth--;
      }
      case '[' -> {
        descend();
        checkList();
        depth--;
      }
      case '"' -> checkString();
      case 't' -> checkLiteral("true");
      case 'f' -> checkLiteral("false");
      case 'n' -> checkLiteral("null");
      default -> {
        if (c != '-' && !isDigit(c)) {
          position--;
          throw unexpectedByte(BEGINNING);
        }
        checkNumber(c);
      }
    }
  }

  private void descend() throws SyntaxException {
    if (++depth > JsonReader.MAX_DEPTH) {
      throw new SyntaxException(JsonReader.TOO_DEEP);
    }
  }

  private void checkObject() throws SyntaxException {
    String beginningOfKey = "looking for beginning of object key string";
    skipWhitespace();
    if (peek() == '}') {
      position++;
      return;
    }
    while (true) {
      skipWhitespace();
      expect('"', beginningOfKey);
      checkString();
      skipWhitespace();
      expect(':', "after object key");
      checkValue();
      skipWhitespace();
      if (next() == '}') {
        return;
      }
      position--;
      expect(',', "after object key:value pair");
    }
  }

  private void checkList() throws SyntaxException {
    skipWhitespace();
    if (peek() == ']') {
      position++;
      return;
    }
    while (true) {
      checkValue();
      skipWhitespace();
      if (next() == ']') {
        return;
      }
      position--;
      expect(',', "after array element");
    }
  }

  private void checkString() throws SyntaxException {
    while (true) {
      int c = next();
      if (c == '"') {
        return;
      }
      if (c < 0x20) {
        position--;
        throw unexpectedByte("in string literal");
      }
      if (c == '\\') {
        checkEscape();
      }
    }
  }

  private void checkEscape() throws SyntaxException {
    int c = next();
    if (c == 'u') {
      for (int i = 0; i < 4; i++) {
        if (Character.digit(next(), 16) < 0) {
          position--;
          throw unexpectedByte("in \\u hexadecimal character escape");
        }
      }
    } else if ("bfnrt\\/\"".indexOf(c) < 0) {
      position--;
      throw unexpectedByte("in string escape code");
    }
  }

  private void checkLiteral(String word) throws SyntaxException {
    for (int i = 1; i < word.length(); i++) {
      expect(word.charAt(i), "in literal " + word + " (expecting '" + word.charAt(i) + "')");
    }
  }

  private void checkNumber(int first) throws SyntaxException {
    int c = first;
    if (c == '-') {
      c = expectDigit("in numeric literal");
    }
    if (c != '0') {
      skipDigits();
    }
    if (peek() == '.') {
      position++;
      expectDigit("after decimal point in numeric literal");
      skipDigits();
    }
    if (peek() == 'e' || peek() == 'E') {
      position++;
      if (peek() == '+' || peek() == '-') {
        position++;
      }
      expectDigit("in exponent of numeric literal");
      skipDigits();
    }
  }

  private int expectDigit(String where) throws SyntaxException {
    int c = next();
    if (!isDigit(c)) {
      position--;
      throw unexpectedByte(where);
    }
    return c;
  }

  private void skipDigits() {
    while (isDigit(peek())) {
      position++;
    }
  }

  private static boolean isDigit(int c) {
    return c >= '0' && c <= '9';
  }

  private void skipWhitespace() {
    while (" \t\r\n".indexOf(peek()) >= 0) {
      position++;
    }
  }

  private boolean atEnd() {
    return position == json.length;
  }

  /// Returns the next byte without consuming it; -1 at the end.
  private int peek() {
    return atEnd() ? -1 : json[position] & 0xff;
  }

  private int next() throws SyntaxException {
    if (atEnd()) {
      throw new SyntaxException(UNEXPECTED_END);
    }
    return json[position++] & 0xff;
  }

  private void expect(int expected, String where) throws SyntaxException {
    if (next() != expected) {
      position--;
      throw unexpectedByte(where);
    }
  }

  /// Returns the error for an unexpected next byte.
  private SyntaxException unexpectedByte(String where) {
    int c = peek();
    String escaped =
        switch (c) {
          case '\'' -> "\\'";
          case '\\' -> "\\\\";
          case '\n' -> "\\n";
          case '\r' -> "\\r";
          case '\t' -> "\\t";
          default ->
              c < 0x20 || c == 0x7f
                  ? "\\x%02x".formatted(c)
                  : c >= 0x80 && c < 0xa0 ? "\\u%04x".formatted(c) : Character.toString(c);
        };
    return new SyntaxException("invalid character '" + escaped + "' " + where);
  }
}
