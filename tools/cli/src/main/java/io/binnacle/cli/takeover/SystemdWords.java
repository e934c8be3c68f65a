package io.binnacle.cli.takeover;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Splits the value of a systemd setting into words. Unlike a shell, systemd resolves escapes in
/// single quotes too, and expands variables only after it has removed the quotes.
final class SystemdWords {
  private static final String ESCAPE_LETTERS = "\\\"'snt";
  private static final String ESCAPED = "\\\"' \n\t";
  private static final Pattern SPECIFIER = Pattern.compile("%[%\\p{Alnum}]");
  private static final Pattern VARIABLE = Pattern.compile("\\$\\$|\\$\\{([^}]*)}");
  private static final Pattern PREFIXES = Pattern.compile("^[-@:+!]*");

  private SystemdWords() {}

  /// Returns the words of `ExecStart=`, as the program receives them.
  static List<String> command(String text, Map<String, String> variables, int line)
      throws FlagsFileException {
    List<String> words = split(text, line);
    if (words.contains(";")) {
      throw new FlagsFileException(line, "has several commands; give each its own ExecStart=");
    }
    String program = PREFIXES.matcher(words.getFirst()).replaceFirst("");
    String prefixes = words.getFirst().substring(0, words.getFirst().length() - program.length());
    if (program.startsWith("|")) {
      throw new FlagsFileException(line, "the prefix | runs a shell; " + FlagsFileCommand.USE_PS);
    }
    List<String> command = new ArrayList<>(List.of(program));
    // After @, the second word is the name under which the program runs.
    for (String word : words.stream().skip(prefixes.contains("@") ? 2 : 1).toList()) {
      command.addAll(prefixes.contains(":") ? List.of(word) : expand(word, variables, line));
    }
    return command;
  }

  /// `$NAME` is a variable only as a whole word, and becomes any number of words.
  private static List<String> expand(String word, Map<String, String> variables, int line)
      throws FlagsFileException {
    if (word.matches("\\$[^{$].*")) {
      String value = variables.get(word.substring(1));
      // Versions of systemd differ in how they read a backslash here.
      return value == null || value.contains("\\")
          ? List.of(FlagsFileCommand.unknown(word))
          : unquote(value, line);
    }
    return List.of(
        VARIABLE
            .matcher(word)
            .replaceAll(
                found ->
                    Matcher.quoteReplacement(
                        found.group(1) == null
                            ? "$"
                            : variables.getOrDefault(
                                found.group(1), FlagsFileCommand.unknown(found.group())))));
  }

  /// Resolves quotes, escapes and specifiers.
  static List<String> split(String text, int line) throws FlagsFileException {
    return unquote(text, line).stream()
        .map(
            word ->
                SPECIFIER
                    .matcher(word)
                    .replaceAll(
                        found ->
                            found.group().equals("%%")
                                ? "%"
                                : FlagsFileCommand.unknown(found.group())))
        .toList();
  }

  private static List<String> unquote(String text, int line) throws FlagsFileException {
    List<String> words = new ArrayList<>();
    int position = 0;
    while (position < text.length()) {
      if (isSpace(text.charAt(position))) {
        position++;
        continue;
      }
      StringBuilder word = new StringBuilder();
      char quote = 0;
      while (position < text.length() && (quote != 0 || !isSpace(text.charAt(position)))) {
        char next = text.charAt(position++);
        if (next == '\\') {
          word.append(escaped(text, position++, line));
        } else if (next == quote || (quote == 0 && (next == '"' || next == '\''))) {
          quote = quote == 0 ? next : 0;
        } else {
          word.append(next);
        }
      }
      if (quote != 0) {
        throw new FlagsFileException(line, "a quotation mark is not closed");
      }
      words.add(word.toString());
    }
    return words;
  }

  private static char escaped(String text, int position, int line) throws FlagsFileException {
    if (position == text.length()) {
      throw new FlagsFileException(
          line,
          "systemd does not continue a line with a space after its backslash; correct the line");
    }
    int index = ESCAPE_LETTERS.indexOf(text.charAt(position));
    if (index < 0) {
      throw new FlagsFileException(
          line,
          "the escape \"\\%s\" is not supported; write the character itself, or \\\\ for a backslash"
              .formatted(text.charAt(position)));
    }
    return ESCAPED.charAt(index);
  }

  private static boolean isSpace(char letter) {
    return letter == ' ' || letter == '\t' || letter == '\n';
  }
}
