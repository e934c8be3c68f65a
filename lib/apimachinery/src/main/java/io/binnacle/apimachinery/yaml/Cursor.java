package io.binnacle.apimachinery.yaml;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A position in a YAML text, which knows about lines, indentation and comments. Lines and columns
/// count from 0. Confined to one thread.
final class Cursor {
  /// What [#peek] returns after the last character. No valid text contains it.
  static final char END = 0;

  /// The most characters between the start of a key without `?` and its colon.
  private static final int MAX_KEY_LENGTH = 1024;

  private final String text;
  private final Optional<DecodedText.Flaw> flaw;
  private int offset;
  private int line;
  private int lineStart;
  private int indentationEnd;

  /// A position to return to.
  record Mark(int offset, int line, int lineStart, int indentationEnd) {}

  Cursor(DecodedText decoded) {
    this.text = decoded.characters();
    this.flaw = decoded.flaw();
    beginLine();
  }

  static boolean isBreak(char c) {
    return c == '\n' || c == '\r' || c == 0x85 || c == 0x2028 || c == 0x2029;
  }

  static boolean isBlank(char c) {
    return c == ' ' || c == '\t';
  }

  static boolean endsWord(char c) {
    return c <= ' ' || isBreak(c);
  }

  Mark mark() {
    return new Mark(offset, line, lineStart, indentationEnd);
  }

  void reset(Mark mark) {
    offset = mark.offset();
    line = mark.line();
    lineStart = mark.lineStart();
    indentationEnd = mark.indentationEnd();
  }

  int offset() {
    return offset;
  }

  int line() {
    return line;
  }

  int column() {
    return offset - lineStart;
  }

  /// Returns whether only blanks precede the cursor on its line.
  boolean startsLine() {
    return offset <= indentationEnd;
  }

  /// Returns whether a key without `?` can reach from the mark to the cursor.
  boolean isWithinKey(Mark start) {
    return line == start.line()
        && (offset - start.offset() <= MAX_KEY_LENGTH
            || text.codePointCount(start.offset(), offset) <= MAX_KEY_LENGTH);
  }

  char peek() throws YamlSyntaxException {
    return peek(0);
  }

  char peek(int ahead) throws YamlSyntaxException {
    if (offset + ahead < text.length()) {
      return text.charAt(offset + ahead);
    }
    if (flaw.isPresent()) {
      throw new YamlSyntaxException(flaw.get().reason(), shown(line), flaw.get().problem());
    }
    return END;
  }

  boolean atAnyOf(String characters) throws YamlSyntaxException {
    return characters.indexOf(peek()) >= 0;
  }

  /// Returns whether the character is next, as a word of its own.
  boolean atIndicator(char indicator) throws YamlSyntaxException {
    return peek() == indicator && endsWord(peek(1));
  }

  boolean atLineEnd() throws YamlSyntaxException {
    char c = peek();
    return c == END || isBreak(c);
  }

  /// Returns whether `---` or `...` is next.
  boolean atDocumentMarker() throws YamlSyntaxException {
    return column() == 0
        && (text.startsWith("---", offset) || text.startsWith("...", offset))
        && endsWord(peek(3));
  }

  boolean atDirective() throws YamlSyntaxException {
    return column() == 0 && peek() == '%';
  }

  boolean atDocumentEnd() throws YamlSyntaxException {
    return peek() == END || atDocumentMarker() || atDirective();
  }

  /// Moves past characters that are not line breaks.
  void skip(int count) {
    offset += count;
  }

  /// Moves past the character if it is next.
  boolean take(char c) throws YamlSyntaxException {
    boolean isNext = peek() == c;
    offset += isNext ? 1 : 0;
    return isNext;
  }

  /// Moves past a match, which must not contain a line break; null if there is none here.
  @Nullable MatchResult take(Pattern pattern) {
    Matcher matcher = pattern.matcher(text).region(offset, text.length());
    if (!matcher.lookingAt()) {
      return null;
    }
    offset = matcher.end();
    return matcher;
  }

  /// Moves past a line break, and returns it as scalars contain it.
  char takeBreak() throws YamlSyntaxException {
    char c = peek();
    offset += text.startsWith("\r\n", offset) ? 2 : 1;
    line++;
    beginLine();
    return c == 0x2028 || c == 0x2029 ? c : '\n';
  }

  private void beginLine() {
    lineStart = offset;
    indentationEnd = offset;
    while (indentationEnd < text.length() && isBlank(text.charAt(indentationEnd))) {
      indentationEnd++;
    }
  }

  String textFrom(int start) {
    return text.substring(start, offset);
  }

  void skipToLineEnd() throws YamlSyntaxException {
    while (!atLineEnd()) {
      offset++;
    }
  }

  /// Moves past blanks and a comment, and returns whether the line ends there.
  boolean finishLine() throws YamlSyntaxException {
    while (isBlank(peek())) {
      offset++;
    }
    if (peek() == '#') {
      skipToLineEnd();
    }
    return atLineEnd();
  }

  /// Moves past blanks, comments and line breaks. Outside of brackets, it stops at a tab that would
  /// indent a line.
  void skipSpace(boolean inFlow) throws YamlSyntaxException {
    while (true) {
      char c = peek();
      if (c == ' ' || (c == '\t' && (inFlow || !startsLine()))) {
        offset++;
      } else if (c == '#') {
        skipToLineEnd();
      } else if (isBreak(c)) {
        takeBreak();
      } else {
        return;
      }
    }
  }

  /// Returns the line of what comes next. The end of the text counts as a line of its own.
  int lineOfNext() {
    return offset == text.length() && column() > 0 ? line + 1 : line;
  }

  /// Returns the error for malformed text at the cursor.
  YamlSyntaxException malformed(String problem) {
    return new YamlSyntaxException(shown(line), problem);
  }

  /// Returns the number that Kubernetes shows for malformed text on a line: none for the first.
  static int shown(int line) {
    return line == 0 ? 0 : line + 1;
  }
}
