package io.binnacle.apimachinery.yaml;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/// Scans anchors, aliases, tags and directives.
///
/// An instance scans one text, in one thread.
final class PropertyScanner {
  private static final int MAX_VERSION_DIGITS = 2;

  private final Cursor cursor;

  PropertyScanner(Cursor cursor) {
    this.cursor = cursor;
  }

  /// Scans an anchor or an alias, whose indicator is at the cursor.
  Token scanAnchorOrAlias() throws YamlSyntaxException {
    Token.Kind kind = cursor.here() == '*' ? Token.Kind.ALIAS : Token.Kind.ANCHOR;
    int line = cursor.line();
    cursor.skip();
    String name = scanName();
    char next = cursor.here();
    if (name.isEmpty() || (!Characters.endsWord(next) && "?:,]}%@`".indexOf(next) < 0)) {
      throw cursor.syntaxError("did not find expected alphabetic or numeric character");
    }
    return Token.of(kind, name, line);
  }

  private String scanName() throws YamlSyntaxException {
    StringBuilder name = new StringBuilder();
    while (Characters.isNameCharacter(cursor.here())) {
      cursor.read(name);
    }
    return name.toString();
  }

  /// Scans a tag, whose exclamation mark is at the cursor.
  Token scanTag() throws YamlSyntaxException {
    int line = cursor.line();
    String handle = "";
    String suffix;
    if (cursor.ahead(1) == '<') {
      cursor.skip(2);
      suffix = scanUri();
      if (cursor.here() != '>') {
        throw cursor.syntaxError("did not find the expected '>'");
      }
      cursor.skip();
    } else {
      handle = scanHandle(/* directive= */ false);
      if (handle.length() > 1 && handle.endsWith("!")) {
        suffix = scanUri();
      } else {
        suffix = scanUri(handle);
        // A lone `!` is a tag without a handle.
        handle = suffix.isEmpty() ? "" : "!";
        suffix = suffix.isEmpty() ? "!" : suffix;
      }
    }
    if (!Characters.endsWord(cursor.here())) {
      throw cursor.syntaxError("did not find expected whitespace or line break");
    }
    return new Token(Token.Kind.TAG, handle, suffix, line);
  }

  private String scanHandle(boolean directive) throws YamlSyntaxException {
    if (cursor.here() != '!') {
      throw cursor.syntaxError("did not find expected '!'");
    }
    StringBuilder handle = new StringBuilder();
    cursor.read(handle);
    while (Characters.isNameCharacter(cursor.here())) {
      cursor.read(handle);
    }
    if (cursor.here() == '!') {
      cursor.read(handle);
    } else if (directive && handle.length() > 1) {
      throw cursor.syntaxError("did not find expected '!'");
    }
    return handle.toString();
  }

  private String scanUri() throws YamlSyntaxException {
    return scanUri("");
  }

  /// @param head an exclamation mark and the beginning of the URI if they were scanned as a handle,
  ///   else empty
  private String scanUri(String head) throws YamlSyntaxException {
    ByteArrayOutputStream uri = new ByteArrayOutputStream();
    uri.writeBytes(head.substring(Math.min(1, head.length())).getBytes(StandardCharsets.UTF_8));
    boolean found = !head.isEmpty();
    while (Characters.isNameCharacter(cursor.here())
        || ";/?:@&=+$,.!~*'()[]%".indexOf(cursor.here()) >= 0) {
      if (cursor.here() == '%') {
        scanEscapedCharacter(uri);
      } else {
        uri.write(cursor.here());
        cursor.skip();
      }
      found = true;
    }
    if (!found) {
      throw cursor.syntaxError("did not find expected tag URI");
    }
    return uri.toString(StandardCharsets.UTF_8);
  }

  /// Scans a character written as percent-encoded UTF-8.
  private void scanEscapedCharacter(ByteArrayOutputStream uri) throws YamlSyntaxException {
    int lead = peekEscapedOctet();
    int width = lead < 0x80 ? 1 : lead >> 5 == 0b110 ? 2 : lead >> 4 == 0b1110 ? 3 : 4;
    if (width == 4 && lead >> 3 != 0b11110) {
      throw cursor.syntaxError("found an incorrect leading UTF-8 octet");
    }
    uri.write(lead);
    cursor.skip(3);
    for (int i = 1; i < width; i++) {
      int octet = peekEscapedOctet();
      if (octet >> 6 != 0b10) {
        throw cursor.syntaxError("found an incorrect trailing UTF-8 octet");
      }
      uri.write(octet);
      cursor.skip(3);
    }
  }

  private int peekEscapedOctet() throws YamlSyntaxException {
    int high = hexadecimalDigit(cursor.ahead(1));
    int low = high < 0 ? -1 : hexadecimalDigit(cursor.ahead(2));
    if (cursor.here() != '%' || low < 0) {
      throw cursor.syntaxError("did not find URI escaped octet");
    }
    return (high << 4) | low;
  }

  private static int hexadecimalDigit(char digit) {
    return digit < 0x80 ? Character.digit(digit, 16) : -1;
  }

  /// Scans a directive, whose percent sign is at the cursor, and the rest of its line.
  Token scanDirective() throws YamlSyntaxException {
    int line = cursor.line();
    cursor.skip();
    String name = scanName();
    if (name.isEmpty()) {
      throw cursor.syntaxError("could not find expected directive name");
    }
    if (!Characters.endsWord(cursor.here())) {
      throw cursor.syntaxError("found unexpected non-alphabetical character");
    }
    Token directive =
        switch (name) {
          case "YAML" -> scanVersion(line);
          case "TAG" -> scanTagDirective(line);
          default -> throw cursor.syntaxError("found unknown directive name");
        };
    cursor.skipBlanksAndComment();
    if (!Characters.endsLine(cursor.here())) {
      throw cursor.syntaxError("did not find expected comment or line break");
    }
    cursor.skipBreak();
    return directive;
  }

  private Token scanVersion(int line) throws YamlSyntaxException {
    skipBlanks();
    int major = scanVersionNumber();
    if (cursor.here() != '.') {
      throw cursor.syntaxError("did not find expected digit or '.' character");
    }
    cursor.skip();
    return Token.of(Token.Kind.VERSION_DIRECTIVE, major + "." + scanVersionNumber(), line);
  }

  private int scanVersionNumber() throws YamlSyntaxException {
    int number = 0;
    int length = 0;
    for (; cursor.here() >= '0' && cursor.here() <= '9'; cursor.skip()) {
      length++;
      if (length > MAX_VERSION_DIGITS) {
        throw cursor.syntaxError("found extremely long version number");
      }
      number = number * 10 + cursor.here() - '0';
    }
    if (length == 0) {
      throw cursor.syntaxError("did not find expected version number");
    }
    return number;
  }

  private Token scanTagDirective(int line) throws YamlSyntaxException {
    skipBlanks();
    String handle = scanHandle(/* directive= */ true);
    if (!Characters.isBlank(cursor.here())) {
      throw cursor.syntaxError("did not find expected whitespace");
    }
    skipBlanks();
    String prefix = scanUri();
    if (!Characters.endsWord(cursor.here())) {
      throw cursor.syntaxError("did not find expected whitespace or line break");
    }
    return new Token(Token.Kind.TAG_DIRECTIVE, handle, prefix, line);
  }

  private void skipBlanks() throws YamlSyntaxException {
    while (Characters.isBlank(cursor.here())) {
      cursor.skip();
    }
  }
}
