package io.binnacle.cli.takeover;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the words of a [ShellScript], with their quotes, escapes and variables resolved. Whatever
/// else the shell would expand becomes [FlagsFileCommand#unknown]. Confined to one thread.
final class ShellWordReader {
  private static final String WORD_ENDS = " \t\n;&|<>()";
  private static final Pattern BLANKS = Pattern.compile("(?:[ \\t]|\\\\\\n)*+(?:#[^\\n]*+)?");
  private static final Pattern SINGLE_QUOTED = Pattern.compile("([^']*+)'");

  /// A continued line can split a name.
  private static final Pattern NAME = Pattern.compile("(?:\\\\\\n)*+[A-Za-z_](?:\\w|\\\\\\n)*+");

  private static final Pattern BRACED_NAME = Pattern.compile("\\{([A-Za-z_]\\w*)}");

  /// The other expansions after `$`, as far as their end is plain to see and they assign nothing.
  private static final Pattern OTHER_EXPANSION =
      Pattern.compile(
          "[\\d@*#?$!-]|\\{[^={}'\"\\\\\\n]*}|\\((?:[^()'\"\\\\\\n]|\"[^\"()\\n]*\")*+\\)");

  private static final Pattern BACKQUOTED = Pattern.compile("[^`\\\\\\n]*`");

  private final String text;
  private int position;

  // The word that is being read.
  private final List<String> fields = new ArrayList<>();
  private final StringBuilder field = new StringBuilder();
  private boolean isQuoted;

  /// @param text ends with a line break
  ShellWordReader(String text) {
    this.text = text;
  }

  boolean isAtEnd() {
    return position == text.length();
  }

  int line() {
    return 1 + (int) text.chars().limit(position).filter(letter -> letter == '\n').count();
  }

  /// Skips a comment too, which ends with its line even after a backslash.
  void skipBlanks() {
    take(BLANKS);
  }

  /// Consumes a match at the current position.
  Optional<Matcher> take(Pattern pattern) {
    Matcher matcher = pattern.matcher(text).region(position, text.length());
    if (!matcher.lookingAt()) {
      return Optional.empty();
    }
    position = matcher.end();
    return Optional.of(matcher);
  }

  FlagsFileException unsupported(String construct) {
    return new FlagsFileException(
        line(),
        "\"%s\" is not supported in a script; keep only the commands and their variables, or %s"
            .formatted(construct, FlagsFileCommand.USE_PS));
  }

  /// Reads a word, which unquoted variables turn into any number of arguments.
  List<String> fields(Map<String, String> variables) throws FlagsFileException {
    read(variables, /* isArgument= */ true);
    endField();
    List<String> result = List.copyOf(fields);
    fields.clear();
    return result;
  }

  /// Reads the value of an assignment.
  String value(Map<String, String> variables) throws FlagsFileException {
    read(variables, /* isArgument= */ false);
    String value = field.toString();
    field.setLength(0);
    isQuoted = false;
    return value;
  }

  private void read(Map<String, String> variables, boolean isArgument) throws FlagsFileException {
    while (!isAtEnd() && WORD_ENDS.indexOf(text.charAt(position)) < 0) {
      char next = text.charAt(position++);
      switch (next) {
        case '\\' -> readEscaped();
        case '\'' -> {
          field.append(take(SINGLE_QUOTED).orElseThrow(() -> notClosed(line())).group(1));
          isQuoted = true;
        }
        case '"' -> readDoubleQuoted(variables);
        case '$', '`' -> {
          if (next == '$' && "'\"".indexOf(text.charAt(position)) >= 0) {
            throw unsupported("$" + text.charAt(position));
          }
          String value = expansion(next, variables);
          if (isArgument) {
            // In some words, a lone $ keeps Bash from splitting the other variables.
            addSplit(value.equals("$") ? FlagsFileCommand.unknown("the unquoted $") : value);
          } else {
            field.append(value);
          }
        }
        case '~' -> field.append(isHome(isArgument) ? FlagsFileCommand.unknown("~") : "~");
        case '{' -> field.append(isArgument ? FlagsFileCommand.unknown("{") : "{");
        default -> field.append(isArgument ? unquoted(next) : String.valueOf(next));
      }
    }
    if (text.startsWith("(", position) || text.startsWith(")", position)) {
      throw unsupported(text.substring(position, position + 1));
    }
  }

  /// Bash also expands a tilde after `=` and `:` in what looks like an assignment.
  private boolean isHome(boolean isArgument) {
    return field.isEmpty()
        || (field.toString().matches("(?s).*[=:]") && !(isArgument && field.charAt(0) == '-'));
  }

  /// A pattern stays as it is unless files match it, and no file is named like a flag.
  private String unquoted(char letter) {
    boolean isFlag = !field.isEmpty() && field.charAt(0) == '-';
    return "*?[".indexOf(letter) >= 0 && !isFlag && !isTestCommand(letter)
        ? FlagsFileCommand.unknown("the unquoted " + letter)
        : String.valueOf(letter);
  }

  private boolean isTestCommand(char letter) {
    return letter == '[' && field.isEmpty() && text.charAt(position) == ' ';
  }

  private void readEscaped() {
    char escaped = text.charAt(position++);
    if (escaped != '\n') {
      field.append(escaped);
    }
  }

  private void readDoubleQuoted(Map<String, String> variables) throws FlagsFileException {
    int line = line();
    isQuoted = true;
    while (!isAtEnd()) {
      char next = text.charAt(position++);
      if (next == '"') {
        return;
      } else if (next == '\\' && "$`\"\\\n".indexOf(text.charAt(position)) >= 0) {
        readEscaped();
      } else if (next == '$' || next == '`') {
        field.append(expansion(next, variables));
      } else {
        field.append(next);
      }
    }
    throw notClosed(line);
  }

  private static FlagsFileException notClosed(int line) {
    return new FlagsFileException(line, "a quotation mark is not closed");
  }

  /// @param first `$` or a backquote, which has been consumed
  private String expansion(char first, Map<String, String> variables) throws FlagsFileException {
    if (first == '`') {
      return FlagsFileCommand.unknown(
          "`" + take(BACKQUOTED).orElseThrow(() -> unsupported("`")).group());
    }
    Optional<String> name =
        take(NAME)
            .map(found -> found.group().replace("\\\n", ""))
            .or(() -> take(BRACED_NAME).map(found -> found.group(1)));
    if (name.isPresent()) {
      return variables.getOrDefault(name.get(), FlagsFileCommand.unknown("$" + name.get()));
    }
    Optional<Matcher> other = take(OTHER_EXPANSION);
    if (other.isEmpty()
        && ("{([".indexOf(text.charAt(position)) >= 0 || text.startsWith("\\\n", position))) {
      throw unsupported("$" + text.charAt(position));
    }
    return other.map(found -> FlagsFileCommand.unknown("$" + found.group())).orElse("$");
  }

  private void addSplit(String value) {
    boolean isUnknown = false;
    for (int i = 0; i < value.length(); i++) {
      char letter = value.charAt(i);
      isUnknown ^= letter == FlagsFileCommand.MARK;
      if (isUnknown) {
        field.append(letter);
      } else if (letter == ' ' || letter == '\t' || letter == '\n') {
        endField();
      } else {
        field.append(unquoted(letter));
      }
    }
  }

  private void endField() {
    if (!field.isEmpty() || isQuoted) {
      fields.add(field.toString());
    }
    field.setLength(0);
    isQuoted = false;
  }
}
