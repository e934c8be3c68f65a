package io.binnacle.apimachinery.yaml;

/// Scans plain, quoted and block scalars.
///
/// An instance scans one text, in one thread.
final class ScalarScanner {
  private final Cursor cursor;

  // The white space before the next word of a scalar: either the blanks, or the line breaks, which
  // are folded into a space or kept.

  private final StringBuilder blanks = new StringBuilder();
  private final StringBuilder firstBreak = new StringBuilder();
  private final StringBuilder moreBreaks = new StringBuilder();
  private boolean hasBreak;

  ScalarScanner(Cursor cursor) {
    this.cursor = cursor;
  }

  private void clearSeparator() {
    blanks.setLength(0);
    firstBreak.setLength(0);
    moreBreaks.setLength(0);
    hasBreak = false;
  }

  /// Appends the white space between two words.
  private void appendSeparator(StringBuilder text) {
    if (!hasBreak) {
      text.append(blanks);
    } else if (!firstBreak.isEmpty() && firstBreak.charAt(0) == '\n') {
      text.append(moreBreaks.isEmpty() ? " " : moreBreaks);
    } else {
      text.append(firstBreak).append(moreBreaks);
    }
    clearSeparator();
  }

  private void readSeparator() throws YamlSyntaxException {
    if (!Characters.isBlank(cursor.here())) {
      cursor.readBreak(hasBreak ? moreBreaks : firstBreak);
      hasBreak = true;
    } else if (hasBreak) {
      cursor.skip();
    } else {
      cursor.read(blanks);
    }
  }

  private boolean atSeparator() throws YamlSyntaxException {
    return Characters.isBlank(cursor.here()) || Characters.isBreak(cursor.here());
  }

  /// A scalar without quotes.
  ///
  /// @param text the content
  /// @param endsLine whether a line break follows, after which a key can begin
  record PlainScalar(String text, boolean endsLine) {}

  /// Scans a plain scalar.
  ///
  /// @param indent the column of the enclosing collection, -1 for the document
  /// @param inFlow whether it is in a flow collection
  PlainScalar scanPlain(int indent, boolean inFlow) throws YamlSyntaxException {
    StringBuilder text = new StringBuilder();
    clearSeparator();
    while (!cursor.atDocumentMark() && cursor.here() != '#') {
      while (!Characters.endsWord(cursor.here()) && !atEndOfPlain(inFlow)) {
        if (hasBreak || !blanks.isEmpty()) {
          appendSeparator(text);
        }
        cursor.read(text);
      }
      if (!atSeparator()) {
        break;
      }
      while (atSeparator()) {
        if (hasBreak && cursor.column() <= indent && cursor.here() == '\t') {
          throw cursor.syntaxError("found a tab character that violates indentation");
        }
        readSeparator();
      }
      if (!inFlow && cursor.column() <= indent) {
        break;
      }
    }
    return new PlainScalar(text.toString(), hasBreak);
  }

  private boolean atEndOfPlain(boolean inFlow) throws YamlSyntaxException {
    char c = cursor.here();
    return c == ':' ? Characters.endsWord(cursor.ahead(1)) : inFlow && ",?[]{}".indexOf(c) >= 0;
  }

  /// Scans a quoted scalar, whose opening quote is at the cursor.
  String scanQuoted() throws YamlSyntaxException {
    char quote = cursor.here();
    cursor.skip();
    StringBuilder text = new StringBuilder();
    while (true) {
      if (cursor.atDocumentMark()) {
        throw cursor.syntaxError("found unexpected document indicator");
      }
      if (cursor.here() == 0) {
        throw cursor.syntaxError("found unexpected end of stream");
      }
      clearSeparator();
      while (!Characters.endsWord(cursor.here()) && !hasBreak) {
        if (quote == '\'' && cursor.here() == quote && cursor.ahead(1) == quote) {
          text.append(quote);
          cursor.skip(2);
        } else if (cursor.here() == quote) {
          break;
        } else if (quote == '"' && cursor.here() == '\\') {
          scanEscape(text);
        } else {
          cursor.read(text);
        }
      }
      if (cursor.here() == quote) {
        cursor.skip();
        return text.toString();
      }
      while (atSeparator()) {
        readSeparator();
      }
      appendSeparator(text);
    }
  }

  private void scanEscape(StringBuilder text) throws YamlSyntaxException {
    char code = cursor.ahead(1);
    if (Characters.isBreak(code)) {
      // An escaped line break ends the word, but joins it to the next one.
      cursor.skip();
      cursor.skipBreak();
      hasBreak = true;
      return;
    }
    int digits =
        switch (code) {
          case 'x' -> 2;
          case 'u' -> 4;
          case 'U' -> 8;
          default -> 0;
        };
    if (digits == 0) {
      text.append(unescape(code));
      cursor.skip(2);
      return;
    }
    cursor.skip(2);
    long character = 0;
    for (int i = 0; i < digits; i++) {
      int digit = cursor.ahead(i) < 0x80 ? Character.digit(cursor.ahead(i), 16) : -1;
      if (digit < 0) {
        throw cursor.syntaxError("did not find expected hexdecimal number");
      }
      character = (character << 4) | digit;
    }
    if (character > Character.MAX_CODE_POINT || (character >= 0xD800 && character <= 0xDFFF)) {
      throw cursor.syntaxError("found invalid Unicode character escape code");
    }
    text.appendCodePoint((int) character);
    cursor.skip(digits);
  }

  private char unescape(char code) throws YamlSyntaxException {
    return switch (code) {
      case '0' -> 0;
      case 'a' -> 0x07;
      case 'b' -> '\b';
      case 't', '\t' -> '\t';
      case 'n' -> '\n';
      case 'v' -> 0x0B;
      case 'f' -> '\f';
      case 'r' -> '\r';
      case 'e' -> 0x1B;
      case ' ', '"', '\'', '\\' -> code;
      case 'N' -> 0x85;
      case '_' -> 0xA0;
      case 'L' -> 0x2028;
      case 'P' -> 0x2029;
      default -> throw cursor.syntaxError("found unknown escape character");
    };
  }

  /// Whether the line breaks at the end of a block scalar are removed, reduced to one or kept (`-`,
  /// nothing or `+` after its indicator).
  private enum Chomping {
    STRIP,
    CLIP,
    KEEP
  }

  /// Scans a literal or folded block scalar, whose indicator is at the cursor.
  ///
  /// @param parentIndent the column of the enclosing collection, -1 for the document
  String scanBlock(int parentIndent) throws YamlSyntaxException {
    boolean literal = cursor.here() == '|';
    cursor.skip();
    Chomping chomping = scanChomping();
    int increment = scanIndentation();
    if (chomping == Chomping.CLIP) {
      chomping = scanChomping();
    }
    cursor.skipBlanksAndComment();
    if (!Characters.endsLine(cursor.here())) {
      throw cursor.syntaxError("did not find expected comment or line break");
    }
    cursor.skipBreak();
    clearSeparator();
    int indent =
        skipEmptyLines(increment == 0 ? 0 : Math.max(parentIndent, 0) + increment, parentIndent);
    StringBuilder text = new StringBuilder();
    boolean previousBeganBlank = false;
    while (cursor.column() == indent && cursor.here() != 0) {
      boolean blank = Characters.isBlank(cursor.here());
      boolean folds =
          !literal
              && !previousBeganBlank
              && !blank
              && !firstBreak.isEmpty()
              && firstBreak.charAt(0) == '\n';
      if (!folds) {
        text.append(firstBreak);
      } else if (moreBreaks.isEmpty()) {
        text.append(' ');
      }
      text.append(moreBreaks);
      clearSeparator();
      previousBeganBlank = blank;
      while (!Characters.endsLine(cursor.here())) {
        cursor.read(text);
      }
      cursor.readBreak(firstBreak);
      skipEmptyLines(indent, parentIndent);
    }
    if (chomping != Chomping.STRIP) {
      text.append(firstBreak);
    }
    if (chomping == Chomping.KEEP) {
      text.append(moreBreaks);
    }
    return text.toString();
  }

  private Chomping scanChomping() throws YamlSyntaxException {
    char sign = cursor.here();
    if (sign != '+' && sign != '-') {
      return Chomping.CLIP;
    }
    cursor.skip();
    return sign == '+' ? Chomping.KEEP : Chomping.STRIP;
  }

  private int scanIndentation() throws YamlSyntaxException {
    char digit = cursor.here();
    if (digit < '0' || digit > '9') {
      return 0;
    }
    if (digit == '0') {
      throw cursor.syntaxError("found an indentation indicator equal to 0");
    }
    cursor.skip();
    return digit - '0';
  }

  /// Skips empty lines and the indentation before the next line of a block scalar.
  ///
  /// @param indent the indentation; 0 if the first line determines it
  /// @return the indentation
  private int skipEmptyLines(int indent, int parentIndent) throws YamlSyntaxException {
    int widest = 0;
    while (true) {
      while ((indent == 0 || cursor.column() < indent) && cursor.here() == ' ') {
        cursor.skip();
      }
      widest = Math.max(widest, cursor.column());
      if ((indent == 0 || cursor.column() < indent) && cursor.here() == '\t') {
        throw cursor.syntaxError("found a tab character where an indentation space is expected");
      }
      if (!Characters.isBreak(cursor.here())) {
        return indent == 0 ? Math.max(widest, Math.max(parentIndent + 1, 1)) : indent;
      }
      cursor.readBreak(moreBreaks);
    }
  }
}
