package io.binnacle.apimachinery.yaml;

/// A position in a YAML text that moves forward and knows its line and column.
///
/// An instance reads one text, in one thread.
final class Cursor {
  private final Characters characters;
  private int position;
  private int charactersBefore;
  private int line;
  private int column;

  Cursor(Characters characters) {
    this.characters = characters;
  }

  /// Returns the character at the position; 0 at the end.
  char here() throws YamlSyntaxException {
    return characters.at(position);
  }

  /// Returns a character further on. Only ASCII may be in between.
  char ahead(int distance) throws YamlSyntaxException {
    return characters.at(position + distance);
  }

  /// Returns the number of characters before the position; a surrogate pair counts as one.
  int charactersBefore() {
    return charactersBefore;
  }

  /// Returns the line, counted from 0.
  int line() {
    return line;
  }

  int column() {
    return column;
  }

  void skip() throws YamlSyntaxException {
    position += Character.isHighSurrogate(here()) ? 2 : 1;
    charactersBefore++;
    column++;
  }

  void skip(int count) throws YamlSyntaxException {
    for (int i = 0; i < count; i++) {
      skip();
    }
  }

  /// Skips blanks and a comment up to the end of the line.
  void skipBlanksAndComment() throws YamlSyntaxException {
    while (Characters.isBlank(here())) {
      skip();
    }
    skipComment();
  }

  void skipComment() throws YamlSyntaxException {
    if (here() == '#') {
      while (!Characters.endsLine(here())) {
        skip();
      }
    }
  }

  /// Skips a line break, if one is here.
  void skipBreak() throws YamlSyntaxException {
    if (Characters.isBreak(here())) {
      int length = here() == '\r' && ahead(1) == '\n' ? 2 : 1;
      position += length;
      charactersBefore += length;
      line++;
      column = 0;
    }
  }

  /// Ends the last line, which may have no line break.
  void endLastLine() {
    if (column > 0) {
      line++;
      column = 0;
    }
  }

  /// Appends the character to a text and moves on.
  void read(StringBuilder text) throws YamlSyntaxException {
    int start = position;
    skip();
    text.append(characters.text(start, position));
  }

  /// Skips a line break, if one is here, and appends it to a text: as `\n`, unless it is U+2028 or
  /// U+2029.
  void readBreak(StringBuilder text) throws YamlSyntaxException {
    char end = here();
    if (Characters.isBreak(end)) {
      text.append(end == 0x2028 || end == 0x2029 ? end : '\n');
      skipBreak();
    }
  }

  /// Returns whether the line begins with `---` or `...` as a document marker.
  boolean atDocumentMark() throws YamlSyntaxException {
    char mark = column == 0 ? here() : 0;
    return (mark == '-' || mark == '.')
        && ahead(1) == mark
        && ahead(2) == mark
        && Characters.endsWord(ahead(3));
  }

  /// Returns the error for this position. go-yaml leaves out the number of the first line.
  YamlSyntaxException syntaxError(String problem) {
    return new YamlSyntaxException(line == 0 ? problem : "line " + (line + 1) + ": " + problem);
  }
}
