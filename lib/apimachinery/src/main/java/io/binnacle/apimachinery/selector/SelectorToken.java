package io.binnacle.apimachinery.selector;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A token of a label selector.
record SelectorToken(Kind kind, String text) {

  /// The kinds of tokens. Keywords and symbols have their text.
  enum Kind {
    IN("in"),
    NOT_IN("notin"),
    EQUALS("="),
    DOUBLE_EQUALS("=="),
    NOT_EQUALS("!="),
    GREATER(">"),
    LESS("<"),
    NOT("!"),
    OPEN("("),
    CLOSE(")"),
    COMMA(","),
    IDENTIFIER(""),
    END("");

    private final String text;

    Kind(String text) {
      this.text = text;
    }

    private static Optional<Kind> of(String text) {
      for (Kind kind : values()) {
        if (!kind.text.isEmpty() && kind.text.equals(text)) {
          return Optional.of(kind);
        }
      }
      return Optional.empty();
    }
  }

  private static final String SYMBOLS = "=!(),><";
  private static final String BLANKS = " \t\r\n";

  /// Returns the kind of the token where a key or a value is expected: `in` and `notin` are
  /// identifiers there.
  Kind kindAsValue() {
    return kind == Kind.IN || kind == Kind.NOT_IN ? Kind.IDENTIFIER : kind;
  }

  /// Splits a text into tokens, END last.
  static List<SelectorToken> scan(String text) {
    List<SelectorToken> tokens = new ArrayList<>();
    int start = 0;
    while (start < text.length()) {
      char c = text.charAt(start);
      int end = start + 1;
      if (SYMBOLS.indexOf(c) >= 0) {
        boolean twoCharacters =
            end < text.length() && Kind.of(text.substring(start, end + 1)).isPresent();
        end = twoCharacters ? end + 1 : end;
        String symbol = text.substring(start, end);
        tokens.add(new SelectorToken(Kind.of(symbol).orElseThrow(), symbol));
      } else if (BLANKS.indexOf(c) < 0) {
        while (end < text.length()
            && SYMBOLS.indexOf(text.charAt(end)) < 0
            && BLANKS.indexOf(text.charAt(end)) < 0) {
          end++;
        }
        String word = text.substring(start, end);
        tokens.add(new SelectorToken(Kind.of(word).orElse(Kind.IDENTIFIER), word));
      }
      start = end;
    }
    tokens.add(new SelectorToken(Kind.END, ""));
    return tokens;
  }
}
