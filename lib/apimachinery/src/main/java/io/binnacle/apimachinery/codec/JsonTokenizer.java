package io.binnacle.apimachinery.codec;

import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Reads the tokens of one JSON document from its bytes. Syntax errors have the messages of Go's
/// `encoding/json`. Confined to one thread.
final class JsonTokenizer {
  private static final int END = -1;

  /// Converting a number takes more than linear time.
  private static final int MAX_DIGITS = 1000;

  private static final int MAX_LONG_DIGITS = 19;

  private final byte[] json;
  private int position;

  /// The error of the first number that is too large. Go checks the syntax of the whole document
  /// first, so this waits for [#expectEnd].
  private @Nullable Supplier<MalformedException> numberError;

  JsonTokenizer(byte[] json) {
    this.json = json;
  }

  /// Returns the index of the next byte.
  int position() {
    return position;
  }

  /// Moves past bytes that the caller has already examined.
  void advance(int bytes) {
    position += bytes;
  }

  /// Moves past a bracket, if that is the next token.
  boolean tryRead(char bracket) {
    if (peekToken() != bracket) {
      return false;
    }
    position++;
    return true;
  }

  /// Moves past the comma or the closing bracket after a member or an item.
  boolean hasMore(char bracket) throws MalformedException {
    if (tryRead(bracket)) {
      return false;
    }
    expect(',', bracket == '}' ? "after object key:value pair" : "after array element");
    return true;
  }

  /// Reads a value that is neither an object nor a list.
  Value readScalar() throws MalformedException {
    return switch (peekToken()) {
      case '"' -> new TextValue(readString());
      case 't' -> readLiteral("true", BoolValue.TRUE);
      case 'f' -> readLiteral("false", BoolValue.FALSE);
      case 'n' -> readLiteral("null", NullValue.NULL);
      default -> readNumber();
    };
  }

  /// Moves past a value that is known to be well-formed.
  void skipValue() throws MalformedException {
    int levels = 0;
    do {
      switch (peekToken()) {
        case '{', '[' -> {
          levels++;
          position++;
        }
        case '}', ']' -> {
          levels--;
          position++;
        }
        case ',', ':' -> position++;
        default -> readScalar();
      }
    } while (levels > 0);
  }

  /// Returns whether a placeholder was returned for a number, so that [#expectEnd] will fail.
  boolean hasRejectedNumber() {
    return numberError != null;
  }

  void expectEnd() throws MalformedException {
    if (peekToken() != END) {
      throw syntaxError(position, "after top-level value");
    }
    if (numberError != null) {
      throw numberError.get();
    }
  }

  private void expect(char token, String where) throws MalformedException {
    if (peekToken() != token) {
      throw syntaxError(position, where);
    }
    position++;
  }

  /// Skips white space, and returns the byte after it.
  int peekToken() {
    int next = peek(position);
    while (next <= ' ' && (next == ' ' || next == '\n' || next == '\t' || next == '\r')) {
      position++;
      next = peek(position);
    }
    return next;
  }

  /// Returns the byte at an index; negative after the end.
  int peek(int at) {
    return at < json.length ? json[at] & 0xff : END;
  }

  /// Reads the name of a member, and moves past the colon.
  String readName() throws MalformedException {
    String name = readQuotedName();
    expect(':', "after object key");
    return name;
  }

  private String readQuotedName() throws MalformedException {
    if (peekToken() != '"') {
      throw syntaxError(position, "looking for beginning of object key string");
    }
    int start = position + 1;
    int hash = 0;
    // Bytes outside of ASCII are negative.
    for (int i = start; i < json.length && json[i] >= ' ' && json[i] != '\\'; i++) {
      if (json[i] == '"') {
        position = i + 1;
        return JsonNameCache.intern(json, start, i, hash);
      }
      hash = 31 * hash + json[i];
    }
    return JsonNameCache.intern(readString());
  }

  private String readString() throws MalformedException {
    position++;
    String first = readUnescaped();
    if (json[position++] == '"') {
      return first;
    }
    StringBuilder text = new StringBuilder(first.length() + 32).append(first);
    boolean hasSurrogates = false;
    do {
      char escaped = readEscape();
      hasSurrogates |= Character.isSurrogate(escaped);
      text.append(escaped).append(readUnescaped());
    } while (json[position++] != '"');
    return hasSurrogates ? GoStrings.replaceUnpairedSurrogates(text) : text.toString();
  }

  /// Reads up to the next quote or backslash.
  private String readUnescaped() throws MalformedException {
    int start = position;
    int i = start;
    for (; i < json.length && (json[i] & 0xff) >= ' '; i++) {
      if (json[i] == '"' || json[i] == '\\') {
        position = i;
        return GoStrings.decodeUtf8(json, start, i);
      }
    }
    throw syntaxError(i, "in string literal");
  }

  /// Reads what follows a backslash.
  private char readEscape() throws MalformedException {
    int letter = peek(position++);
    return switch (letter) {
      case '"', '\\', '/' -> (char) letter;
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'u' -> readHexCharacter();
      default -> throw syntaxError(position - 1, "in string escape code");
    };
  }

  private char readHexCharacter() throws MalformedException {
    int code = 0;
    for (int i = 0; i < 4; i++) {
      int digit = peek(position++);
      if (!HexFormat.isHexDigit(digit)) {
        throw syntaxError(position - 1, "in \\u hexadecimal character escape");
      }
      code = 16 * code + HexFormat.fromHexDigit(digit);
    }
    return (char) code;
  }

  private Value readLiteral(String word, Value value) throws MalformedException {
    for (int i = 0; i < word.length(); i++) {
      if (peek(position++) != word.charAt(i)) {
        throw syntaxError(
            position - 1, "in literal " + word + " (expecting '" + word.charAt(i) + "')");
      }
    }
    return value;
  }

  private NumberValue readNumber() throws MalformedException {
    int start = position;
    String where = skip('-') ? "in numeric literal" : "looking for beginning of value";
    int digits = skip('0') ? 1 : skipDigits(where);
    int endOfInteger = position;
    if (skip('.')) {
      digits += skipDigits("after decimal point in numeric literal");
    }
    if (skip('e') || skip('E')) {
      if (!skip('+')) {
        skip('-');
      }
      digits += skipDigits("in exponent of numeric literal");
    }
    if (digits > MAX_DIGITS) {
      return rejectNumber(() -> new MalformedException("a number has too many digits"));
    }
    String text = new String(json, start, position - start, StandardCharsets.ISO_8859_1);
    return position == endOfInteger && fitsLong(text)
        ? NumberValue.of(Long.parseLong(text))
        : floating(text);
  }

  /// Throws no exception for a large integer: a document can have very many, deep in the stack.
  private static boolean fitsLong(String integer) {
    return integer.length() < MAX_LONG_DIGITS || new BigInteger(integer).bitLength() < Long.SIZE;
  }

  private NumberValue floating(String text) {
    double number = Double.parseDouble(text);
    if (!Double.isFinite(number)) {
      return rejectNumber(() -> MalformedException.ofNumber(text));
    }
    return new NumberValue.FloatNumber(number, text);
  }

  /// Returns a placeholder, with which the caller reads on.
  private NumberValue rejectNumber(Supplier<MalformedException> error) {
    if (numberError == null) {
      numberError = error;
    }
    return NumberValue.of(0);
  }

  private boolean skip(char expected) {
    if (peek(position) != expected) {
      return false;
    }
    position++;
    return true;
  }

  /// Skips at least one digit, and returns how many.
  private int skipDigits(String where) throws MalformedException {
    int start = position;
    while (peek(position) >= '0' && peek(position) <= '9') {
      position++;
    }
    if (position == start) {
      throw syntaxError(position, where);
    }
    return position - start;
  }

  /// Returns the error for an unexpected byte, or for the end of the document.
  private MalformedException syntaxError(int at, String where) {
    int c = peek(at);
    return new MalformedException(
        c == END
            ? "unexpected end of JSON input"
            : "invalid character '" + escape(c) + "' " + where);
  }

  private static String escape(int c) {
    return switch (c) {
      case '\'' -> "\\'";
      case '\\' -> "\\\\";
      case '\n' -> "\\n";
      case '\r' -> "\\r";
      case '\t' -> "\\t";
      default ->
          Character.isISOControl(c)
              ? String.format(c < 0x80 ? "\\x%02x" : "\\u%04x", c)
              : Character.toString(c);
    };
  }
}
