package io.binnacle.controllers.hollownode.kubelet;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// A line of a shell script, split into commands. Confined to one thread.
final class ShellLine {

  /// A command and the operator before it.
  ///
  /// @param connector `;`, `&&` or `||`
  record Command(String connector, List<String> words) {}

  /// The maximum total length of the values of variables in a line; later values are omitted.
  /// Without it, a short line could take all memory.
  private static final long MAX_VALUES = 1 << 20;

  private final String text;
  private final Function<String, String> variables;
  private final List<Command> commands = new ArrayList<>();
  private final StringBuilder word = new StringBuilder();
  private List<String> words = new ArrayList<>();
  private String connector = ";";
  private boolean isWord;
  private int position;
  private long lengthOfValues;

  private ShellLine(String text, Function<String, String> variables) {
    this.text = text;
    this.variables = variables;
  }

  /// @param variables returns the value of a variable; empty for one that is not set
  static List<Command> parse(String text, Function<String, String> variables) {
    ShellLine line = new ShellLine(text, variables);
    line.parse();
    return line.commands;
  }

  private void parse() {
    char quote = 0;
    while (position < text.length()) {
      char next = text.charAt(position++);
      if (quote != 0) {
        if (next == quote) {
          quote = 0;
        } else if (next == '$' && quote == '"') {
          appendVariable();
        } else if (next == '\\' && quote == '"' && position < text.length()) {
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
      } else {
        word.append(next);
        isWord = true;
      }
    }
    endCommand(";");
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
    position = hasBraces && text.startsWith("}", end) ? end + 1 : end;
  }

  private void endWord() {
    if (isWord) {
      words.add(word.toString());
    }
    word.setLength(0);
    isWord = false;
  }

  private void endCommand(String nextConnector) {
    endWord();
    if (!words.isEmpty()) {
      commands.add(new Command(connector, words));
      words = new ArrayList<>();
    }
    connector = nextConnector;
  }
}
