package io.binnacle.apimachinery.yaml;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Splits a YAML text into tokens. A scalar is a key if a colon follows it. Until that is known,
/// tokens are queued, so that the tokens that begin a mapping or a key can be inserted before the
/// scalar.
///
/// An instance scans one text, in one thread.
final class Scanner {
  private static final int MAX_KEY_LENGTH = 1024;
  private static final int MAX_DEPTH = 10_000;
  private static final String INDICATORS = ",[]{}#&*!|>'\"%@`";

  /// A position where a key can have begun (`yaml_simple_key_t` of go-yaml).
  private static final class PossibleKey {
    private boolean possible;

    /// Whether a colon must follow, since only another key can begin at this column.
    private final boolean required;

    /// The number of the token that the key begins with.
    private final int token;

    private final int charactersBefore;
    private final int line;
    private final int column;

    PossibleKey(boolean possible, boolean required, int token, Cursor cursor) {
      this.possible = possible;
      this.required = required;
      this.token = token;
      this.charactersBefore = cursor.charactersBefore();
      this.line = cursor.line();
      this.column = cursor.column();
    }

    /// Returns the state of a context in which no key has begun yet.
    static PossibleKey none(int token, Cursor cursor) {
      return new PossibleKey(/* possible= */ false, /* required= */ false, token, cursor);
    }
  }

  private final Cursor cursor;
  private final ScalarScanner scalars;
  private final PropertyScanner properties;

  private final List<Token> queuedTokens = new ArrayList<>();

  /// The number of tokens that were consumed, and so the number of the first queued token.
  private int consumedCount;

  private boolean firstTokenIsFinal;

  /// The columns of the enclosing block collections, the innermost last.
  private final List<Integer> outerIndents = new ArrayList<>();

  private int indent = -1;
  private int flowLevel;

  /// The possible keys: one for the block context and one for each open bracket or brace.
  private final List<PossibleKey> possibleKeys = new ArrayList<>();

  /// Maps the number of a token to the index in [#possibleKeys] of the key that can begin with it.
  private final Map<Integer, Integer> keyIndexByToken = new HashMap<>();

  private boolean keyAllowed = true;

  Scanner(Characters characters) {
    this.cursor = new Cursor(characters);
    this.scalars = new ScalarScanner(cursor);
    this.properties = new PropertyScanner(cursor);
    possibleKeys.add(PossibleKey.none(0, cursor));
  }

  /// Returns the next token without consuming it.
  Token peek() throws YamlSyntaxException {
    while (!firstTokenIsFinal) {
      firstTokenIsFinal = !queuedTokens.isEmpty() && !firstTokenMayBeKey();
      if (!firstTokenIsFinal) {
        scanToken();
      }
    }
    return queuedTokens.getFirst();
  }

  /// Consumes the token that [#peek] returned.
  void skip() {
    queuedTokens.removeFirst();
    consumedCount++;
    firstTokenIsFinal = false;
  }

  private boolean firstTokenMayBeKey() throws YamlSyntaxException {
    Integer key = keyIndexByToken.get(consumedCount);
    return key != null && key < possibleKeys.size() && mayStillBeKey(possibleKeys.get(key));
  }

  private boolean mayStillBeKey(PossibleKey key) throws YamlSyntaxException {
    if (!key.possible) {
      return false;
    }
    if (key.line < cursor.line()
        || key.charactersBefore + MAX_KEY_LENGTH < cursor.charactersBefore()) {
      refuseMissingColon(key);
      key.possible = false;
    }
    return key.possible;
  }

  private void refuseMissingColon(PossibleKey key) throws YamlSyntaxException {
    if (key.required) {
      throw cursor.syntaxError("could not find expected ':'");
    }
  }

  private void savePossibleKey() throws YamlSyntaxException {
    if (keyAllowed) {
      boolean required = flowLevel == 0 && indent == cursor.column();
      discardPossibleKey();
      int token = consumedCount + queuedTokens.size();
      possibleKeys.set(
          possibleKeys.size() - 1, new PossibleKey(/* possible= */ true, required, token, cursor));
      keyIndexByToken.put(token, possibleKeys.size() - 1);
    }
  }

  private void discardPossibleKey() throws YamlSyntaxException {
    PossibleKey key = possibleKeys.getLast();
    if (key.possible) {
      refuseMissingColon(key);
      key.possible = false;
      keyIndexByToken.remove(key.token);
    }
  }

  private void scanToken() throws YamlSyntaxException {
    skipToToken();
    closeBlocks(cursor.column());
    // Like go-yaml, decodes three more characters first, so that encoding errors there are reported
    // first.
    cursor.ahead(3);
    char c = cursor.here();
    char next = c == 0 ? 0 : cursor.ahead(1);
    boolean flow = flowLevel > 0;
    if (c == 0) {
      cursor.endLastLine();
      closeAllBlocks();
      discardPossibleKey();
      keyAllowed = false;
      add(Token.of(Token.Kind.STREAM_END, cursor.line()));
    } else if (cursor.column() == 0 && c == '%') {
      closeAllBlocks();
      discardPossibleKey();
      keyAllowed = false;
      add(properties.scanDirective());
    } else if (cursor.atDocumentMark()) {
      closeAllBlocks();
      discardPossibleKey();
      keyAllowed = false;
      add(Token.of(c == '-' ? Token.Kind.DOCUMENT_START : Token.Kind.DOCUMENT_END, cursor.line()));
      cursor.skip(3);
    } else if (c == '[' || c == '{') {
      scanFlowStart(c == '[' ? Token.Kind.FLOW_SEQUENCE_START : Token.Kind.FLOW_MAPPING_START);
    } else if (c == ']' || c == '}') {
      scanFlowEnd(c == ']' ? Token.Kind.FLOW_SEQUENCE_END : Token.Kind.FLOW_MAPPING_END);
    } else if (c == ',') {
      discardPossibleKey();
      keyAllowed = true;
      scanIndicator(Token.Kind.FLOW_ENTRY);
    } else if (c == '-' && Characters.endsWord(next)) {
      scanBlockEntry();
    } else if (c == '?' && (flow || Characters.endsWord(next))) {
      scanExplicitKey();
    } else if (c == ':' && (flow || Characters.endsWord(next))) {
      scanValueIndicator();
    } else if (c == '*' || c == '&') {
      savePossibleKey();
      keyAllowed = false;
      add(properties.scanAnchorOrAlias());
    } else if (c == '!') {
      savePossibleKey();
      keyAllowed = false;
      add(properties.scanTag());
    } else if ((c == '|' || c == '>') && !flow) {
      discardPossibleKey();
      keyAllowed = true;
      int line = cursor.line();
      add(Token.of(Token.Kind.NON_PLAIN_SCALAR, scalars.scanBlock(indent), line));
    } else if (c == '\'' || c == '"') {
      savePossibleKey();
      keyAllowed = false;
      int line = cursor.line();
      add(Token.of(Token.Kind.NON_PLAIN_SCALAR, scalars.scanQuoted(), line));
    } else if (canBeginPlain(c, next)) {
      savePossibleKey();
      int line = cursor.line();
      ScalarScanner.PlainScalar plain = scalars.scanPlain(indent, flow);
      keyAllowed = plain.endsLine();
      add(Token.of(Token.Kind.PLAIN_SCALAR, plain.text(), line));
    } else {
      throw cursor.syntaxError("found character that cannot start any token");
    }
  }

  private boolean canBeginPlain(char c, char next) {
    return switch (c) {
      case '-' -> !Characters.isBlank(next);
      case '?', ':' -> flowLevel == 0 && !Characters.endsWord(next);
      default -> !Characters.endsWord(c) && INDICATORS.indexOf(c) < 0;
    };
  }

  /// Skips blanks, comments and empty lines. Tabs are blanks only where no key of a block mapping
  /// can begin, since the column of a key after them would be unclear.
  private void skipToToken() throws YamlSyntaxException {
    if (cursor.charactersBefore() == 0 && cursor.here() == 0xFEFF) {
      cursor.skip();
    }
    while (true) {
      while (cursor.here() == ' ' || (cursor.here() == '\t' && (flowLevel > 0 || !keyAllowed))) {
        cursor.skip();
      }
      cursor.skipComment();
      if (!Characters.isBreak(cursor.here())) {
        return;
      }
      cursor.skipBreak();
      keyAllowed |= flowLevel == 0;
    }
  }

  private void add(Token token) {
    queuedTokens.add(token);
  }

  private void scanIndicator(Token.Kind kind) throws YamlSyntaxException {
    add(Token.of(kind, cursor.line()));
    cursor.skip();
  }

  /// Begins a block collection unless one began at this column or further right.
  ///
  /// @param token the number of the token that it begins with
  private void openBlock(int column, int token, Token.Kind kind, int line)
      throws YamlSyntaxException {
    if (flowLevel == 0 && indent < column) {
      outerIndents.add(indent);
      indent = column;
      checkDepth(outerIndents.size());
      insertBefore(token, Token.of(kind, line));
    }
  }

  /// Inserts a token before a queued one, or at the end if that one was already consumed.
  private void insertBefore(int before, Token token) {
    int index = before - consumedCount;
    queuedTokens.add(index < 0 ? queuedTokens.size() : index, token);
  }

  private void checkDepth(int depth) throws YamlSyntaxException {
    if (depth > MAX_DEPTH) {
      throw cursor.syntaxError("exceeded max depth of " + MAX_DEPTH);
    }
  }

  private void closeAllBlocks() {
    closeBlocks(-1);
  }

  /// Ends the block collections that began to the right of a column.
  private void closeBlocks(int column) {
    while (flowLevel == 0 && indent > column) {
      add(Token.of(Token.Kind.BLOCK_END, cursor.line()));
      indent = outerIndents.removeLast();
    }
  }

  private void scanFlowStart(Token.Kind kind) throws YamlSyntaxException {
    savePossibleKey();
    possibleKeys.add(PossibleKey.none(consumedCount + queuedTokens.size(), cursor));
    flowLevel++;
    checkDepth(flowLevel);
    keyAllowed = true;
    scanIndicator(kind);
  }

  private void scanFlowEnd(Token.Kind kind) throws YamlSyntaxException {
    discardPossibleKey();
    if (flowLevel > 0) {
      flowLevel--;
      keyIndexByToken.remove(possibleKeys.removeLast().token);
    }
    keyAllowed = false;
    scanIndicator(kind);
  }

  private void scanBlockEntry() throws YamlSyntaxException {
    openBlockHere(
        "block sequence entries are not allowed in this context", Token.Kind.BLOCK_SEQUENCE_START);
    discardPossibleKey();
    keyAllowed = true;
    scanIndicator(Token.Kind.BLOCK_ENTRY);
  }

  private void scanExplicitKey() throws YamlSyntaxException {
    openBlockHere("mapping keys are not allowed in this context", Token.Kind.BLOCK_MAPPING_START);
    discardPossibleKey();
    keyAllowed = flowLevel == 0;
    scanIndicator(Token.Kind.KEY);
  }

  private void openBlockHere(String refusal, Token.Kind collection) throws YamlSyntaxException {
    if (flowLevel == 0) {
      if (!keyAllowed) {
        throw cursor.syntaxError(refusal);
      }
      openBlock(cursor.column(), consumedCount + queuedTokens.size(), collection, cursor.line());
    }
  }

  private void scanValueIndicator() throws YamlSyntaxException {
    PossibleKey key = possibleKeys.getLast();
    if (mayStillBeKey(key)) {
      insertBefore(key.token, Token.of(Token.Kind.KEY, key.line));
      openBlock(key.column, key.token, Token.Kind.BLOCK_MAPPING_START, key.line);
      key.possible = false;
      keyIndexByToken.remove(key.token);
      keyAllowed = false;
    } else {
      openBlockHere(
          "mapping values are not allowed in this context", Token.Kind.BLOCK_MAPPING_START);
      keyAllowed = flowLevel == 0;
    }
    scanIndicator(Token.Kind.VALUE);
  }
}
