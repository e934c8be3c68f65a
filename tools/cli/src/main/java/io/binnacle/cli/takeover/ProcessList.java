package io.binnacle.cli.takeover;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads the output of `ps` or `pgrep -a`. It has no quoting: the words are the arguments.
final class ProcessList {
  private static final Pattern HEADER = Pattern.compile("[\\sA-Z%]*\\bPID\\b[\\sA-Z%]*");

  /// Has the process ID in the first or the second column.
  private static final Pattern PROCESS = Pattern.compile("\\s*(\\w[\\w.+-]*\\s+)?\\d+\\s+\\S.*");

  /// `ps` cuts all long lines at the terminal's width, which is at least this.
  private static final int MIN_WIDTH = 80;

  private ProcessList() {}

  static boolean isProcessList(List<String> lines) {
    return lines.stream()
        .filter(line -> !isEmpty(line) || line.startsWith("#!"))
        .findFirst()
        .filter(line -> !FlagsFileCommand.isProgram(words(line).getFirst()))
        .filter(line -> HEADER.matcher(line).matches() || PROCESS.matcher(line).matches())
        .isPresent();
  }

  static List<FlagsFileCommand> commands(List<String> lines) throws FlagsFileException {
    List<FlagsFileCommand> commands = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (isEmpty(line) || HEADER.matcher(line).matches()) {
        continue;
      }
      if (!PROCESS.matcher(line).matches()) {
        throw new FlagsFileException(
            i + 1,
            "is not a process with its ID, although the file begins like the output of ps; if the"
                + " terminal has wrapped a line, "
                + FlagsFileCommand.USE_PS);
      }
      List<String> words = words(line);
      Optional<Integer> start = FlagsFileCommand.findProgram(words);
      if (start.isEmpty()) {
        continue;
      }
      if (isCut(line, lines)) {
        throw new FlagsFileException(
            i + 1, "ps has cut the line at the width of the terminal; " + FlagsFileCommand.USE_PS);
      }
      List<String> command = words.subList(start.get(), words.size());
      // A parent such as sudo or go-runner repeats the command of its child.
      if (commands.stream().noneMatch(other -> other.words().equals(command))) {
        commands.add(new FlagsFileCommand(i + 1, command, Map.of()));
      }
    }
    return commands;
  }

  private static boolean isCut(String line, List<String> lines) {
    return line.length() >= MIN_WIDTH
        && lines.stream().noneMatch(other -> other.length() > line.length())
        && lines.stream().filter(other -> other.length() == line.length()).count() > 1;
  }

  private static boolean isEmpty(String line) {
    return line.isBlank() || line.stripLeading().startsWith("#");
  }

  private static List<String> words(String line) {
    return List.of(line.strip().split("\\s+", -1));
  }
}
