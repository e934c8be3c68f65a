package io.binnacle.controllers.hollownode.kubelet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Splits a line or a script into commands. Confined to one thread.
final class ShellLine {

  /// A command and the operator before it.
  ///
  /// @param connector `;`, `&&` or `||`
  /// @param redirections such as `1>/dev/null` and `2>&1`
  /// @param unsupported names syntax in the command that only a real shell has
  record Command(
      String connector,
      List<String> words,
      List<String> redirections,
      Optional<String> unsupported) {}

  /// The maximum total length of the values of variables in a line; later values are omitted.
  /// Without it, a short line could take all memory.
  private static final long MAX_VALUES = 1 << 20;

  private final String text;
  private final Function<String, String> variables;
  private final StringBuilder word = new StringBuilder();
  private final List<String> words = new ArrayList<>();
  private final List<String> redirections = new ArrayList<>();
  private Optional<String> unsupported = Optional.empty();
  private Optional<Command> finished = Optional.empty();
  private boolean isRedirection;
  private String connector = ";";
  private boolean isWord;
  private int position;
  private long lengthOfValues;

  /// @param variables returns the value of a variable; empty for one that is not set
  ShellLine(String text, Function<String, String> variables) {
    this.text = text;
    this.variables = variables;
  }

  /// Returns the next command, with the values that its variables have now.
  Optional<Command> next() {
    finished = Optional.empty();
    char quote = 0;
    while (position < text.length() && finished.isEmpty()) {
      char next = text.charAt(position++);
      if (quote != '\'' && (next == '`' || (next == '$' && text.startsWith("(", position)))) {
        unsupported = Optional.of("command substitution");
      } else if (quote != '\'' && next == '\\' && text.startsWith("\n", position)) {
        position++;
      } else if (quote != 0) {
        if (next == quote) {
          quote = 0;
        } else if (next == '$' && quote == '"') {
          appendVariable();
        } else if (next == '\\' && quote == '"' && isAt("$`\"\\")) {
          word.append(text.charAt(position++));
        } else {
          word.append(next);
        }
      } else if (next == '\'' || next == '"') {
        quote = next;
        isWord = true;
      } else if (next == '$') {
        appendVariable();
        isWord |= !word.isEmpty();
      } else if (next == '\\' && position < text.length()) {
        word.append(text.charAt(position++));
        isWord = true;
      } else if (next == ' ' || next == '\t') {
        endWord();
      } else if (next == ';' || next == '\n') {
        endCommand(";");
      } else if ((next == '&' || next == '|') && text.startsWith(String.valueOf(next), position)) {
        position++;
        endCommand(next == '&' ? "&&" : "||");
      } else if (next == '>') {
        startRedirection();
      } else if (next == '#' && !isWord) {
        int end = text.indexOf('\n', position);
        position = end < 0 ? text.length() : end;
      } else if ("|&<()*".indexOf(next) >= 0) {
        unsupported = Optional.of("'" + next + "'");
      } else {
        word.append(next);
        isWord = true;
      }
    }
    if (finished.isEmpty()) {
      endCommand(";");
    }
    return finished;
  }

  private boolean isAt(String characters) {
    return position < text.length() && characters.indexOf(text.charAt(position)) >= 0;
  }

  private void startRedirection() {
    if (!"1".contentEquals(word) && !"2".contentEquals(word)) {
      endWord();
      word.append('1');
    }
    word.append('>');
    isWord = true;
    isRedirection = true;
    if (isAt("&")) {
      word.append(text.charAt(position++));
    }
    while (isAt(" \t")) {
      position++;
    }
  }

  private void appendVariable() {
    boolean hasBraces = text.startsWith("{", position);
    int start = hasBraces ? position + 1 : position;
    int end = start;
    while (end < text.length()
        && (Character.isLetterOrDigit(text.charAt(end)) || text.charAt(end) == '_')) {
      end++;
    }
    if (end == start && text.startsWith("?", start)) {
      end++;
    }
    if (end == start) {
      word.append('$');
      return;
    }
    String value = variables.apply(text.substring(start, end));
    lengthOfValues += value.length();
    if (lengthOfValues <= MAX_VALUES) {
      word.append(value);
    }
    if (hasBraces && !text.startsWith("}", end)) {
      unsupported = Optional.of("operators in ${...}");
    }
    position = hasBraces && text.startsWith("}", end) ? end + 1 : end;
  }

  private void endWord() {
    if (isWord) {
      (isRedirection ? redirections : words).add(word.toString());
    }
    word.setLength(0);
    isWord = false;
    isRedirection = false;
  }

  private void endCommand(String nextConnector) {
    endWord();
    // A line that ends with an operator continues on the next one.
    if (!words.isEmpty() || !redirections.isEmpty() || unsupported.isPresent()) {
      finished =
          Optional.of(
              new Command(connector, List.copyOf(words), List.copyOf(redirections), unsupported));
      words.clear();
      redirections.clear();
      unsupported = Optional.empty();
      connector = nextConnector;
    }
  }
}
