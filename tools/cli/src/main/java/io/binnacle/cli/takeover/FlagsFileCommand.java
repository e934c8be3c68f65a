package io.binnacle.cli.takeover;

import io.binnacle.settings.upstream.Program;
import io.binnacle.spi.SpiException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A command of a [FlagsFile], with its words as the operating system received them. Most commands
/// of a script do not matter, so a word may have [#unknown] parts until it is used.
///
/// @param line where the command begins
/// @param variables its environment, as far as the file sets it
record FlagsFileCommand(int line, List<String> words, Map<String, String> variables) {
  static final String USE_PS = "use the output of \"ps -ww -eo pid,args\"";

  /// Surrounds an [#unknown] part. No text file has this character.
  static final char MARK = '\0';

  private static final Pattern UNKNOWN = Pattern.compile("\0([^\0]*)\0");

  /// These run another program with the remaining words unchanged.
  private static final Set<String> WRAPPERS =
      Set.of("exec", "nohup", "sudo", "env", "nice", "ionice", "setsid", "taskset", "go-runner");

  /// These change the shell's directory, or run commands that the file does not show.
  private static final Set<String> CHANGING_DIRECTORY =
      Set.of("cd", "pushd", "popd", "source", ".", "eval", "command", "builtin");

  private static final Pattern PROGRAM_WITH_FLAG =
      Pattern.compile("kube-(apiserver|controller-manager|scheduler)\\s+--");

  /// What word processors and web pages make of spaces, quotation marks and dashes.
  private static final Pattern TYPOGRAPHY =
      Pattern.compile("[\\u00a0\\u200b\\u202f\\u2013\\u2014\\u2018\\u2019\\u201c-\\u201e]");

  FlagsFileCommand {
    words = List.copyOf(words);
    variables = Map.copyOf(variables);
  }

  /// Returns a part of a word whose value the file does not tell.
  ///
  /// @param source such as `$HOME`
  static String unknown(String source) {
    return MARK + withoutMarks(source) + MARK;
  }

  private static String withoutMarks(String text) {
    return text.replace(String.valueOf(MARK), "");
  }

  /// Returns the position of the first program that a flag follows.
  static Optional<Integer> findProgram(List<String> words) {
    for (int i = 0; i + 1 < words.size(); i++) {
      String next = words.get(i + 1);
      if (isProgram(words.get(i)) && (next.startsWith("-") || next.indexOf(MARK) == 0)) {
        return Optional.of(i);
      }
    }
    return Optional.empty();
  }

  static boolean isProgram(String word) {
    return !word.startsWith("-") && Program.of(word).isPresent();
  }

  /// Returns the program of the control plane that the command runs; empty for any other command.
  Optional<OldProgram> program() throws FlagsFileException {
    Optional<Integer> found = isProgram(words.getFirst()) ? Optional.of(0) : findProgram(words);
    String name = fileName(words.getFirst());
    requireKnown(name);
    if (found.isEmpty() && WRAPPERS.contains(name) && words.size() > 1) {
      requireKnown(fileName(words.get(1)));
    }
    if (found.isEmpty() && !PROGRAM_WITH_FLAG.matcher(String.join(" ", words)).find()) {
      return Optional.empty();
    }
    if (found.isEmpty() || (found.get() > 0 && !WRAPPERS.contains(name))) {
      throw new FlagsFileException(
          line,
          "cannot tell which flags \"%s\" passes to the program; remove it, or %s"
              .formatted(name, USE_PS));
    }
    List<String> arguments = words.subList(found.get() + 1, words.size());
    for (String argument : arguments) {
      requireKnown(argument);
      Matcher typography = TYPOGRAPHY.matcher(argument);
      if (typography.find()) {
        throw new FlagsFileException(
            line,
            "the command has the typographic character U+%04X; replace it with plain ASCII"
                .formatted((int) typography.group().charAt(0)));
      }
    }
    Program program = Program.of(words.get(found.get())).orElseThrow();
    try {
      return Optional.of(OldProgram.parse(program, arguments, environment(found.get()), Map.of()));
    } catch (SpiException e) {
      throw new FlagsFileException(line, String.valueOf(e.getMessage()));
    }
  }

  /// Options of a wrapper count too, such as `env -C` and `sudo -i`.
  boolean mayChangeDirectory() {
    return CHANGING_DIRECTORY.contains(words.getFirst())
        || words.subList(0, findProgram(words).orElse(0)).stream()
            .anyMatch(word -> word.startsWith("-"));
  }

  /// The directory of a program may be unknown.
  private static String fileName(String path) {
    return path.replaceFirst("^.*/(?=[^\0]*$)", "");
  }

  /// `env` and `sudo` take variables before the program.
  private Map<String, String> environment(int programAt) {
    Map<String, String> all = new HashMap<>(variables);
    for (String word : words.subList(0, programAt)) {
      String[] parts = word.split("=", 2);
      if (parts.length == 2 && !word.startsWith("-")) {
        all.put(parts[0], parts[1]);
      }
    }
    all.replaceAll((_, value) -> withoutMarks(value));
    return all;
  }

  private void requireKnown(String word) throws FlagsFileException {
    Matcher unknown = UNKNOWN.matcher(word);
    if (unknown.find()) {
      throw new FlagsFileException(
          line,
          "the file does not determine the value of %s in this command; write the value out, or %s"
              .formatted(unknown.group(1), USE_PS));
    }
  }
}
