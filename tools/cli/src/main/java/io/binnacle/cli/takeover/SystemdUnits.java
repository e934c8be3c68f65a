package io.binnacle.cli.takeover;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the commands of systemd services: unit files with their drop-ins, concatenated or as
/// `systemctl cat` prints them. Confined to one thread.
final class SystemdUnits {
  private static final String SERVICE = "[Service]";
  private static final Pattern TELLTALE = Pattern.compile("\\s*(\\[Service]\\s*|ExecStart\\s*=.*)");
  private static final Pattern SETTING = Pattern.compile("([A-Za-z][\\w-]*)\\s*=\\s*(.*)");

  /// `systemctl cat` prints this before each file.
  private static final Pattern FILE_NAME = Pattern.compile("# /\\S+(\\.service|\\.d/\\S+\\.conf)");

  private record Setting(int line, String key, String value) {}

  /// The section `[Service]` of one file.
  ///
  /// @param file empty if the text does not tell where a file begins
  private record Section(int line, Optional<String> file, List<Setting> settings) {
    /// A unit begins with a command; a drop-in has none, or first resets the unit's.
    boolean isDropIn() {
      return file.map(name -> name.endsWith(".conf"))
          .orElseGet(
              () ->
                  settings.stream()
                      .filter(setting -> setting.key().equals("ExecStart"))
                      .findFirst()
                      .map(setting -> setting.value().isEmpty())
                      .orElse(true));
    }
  }

  private final List<Section> sections = new ArrayList<>();
  private Optional<String> nextFile = Optional.empty();
  private String sectionName = SERVICE;

  private SystemdUnits() {}

  static boolean isUnit(List<String> lines) {
    return lines.stream().anyMatch(line -> TELLTALE.matcher(line).matches());
  }

  static List<FlagsFileCommand> commands(List<String> lines) throws FlagsFileException {
    SystemdUnits reader = new SystemdUnits();
    reader.read(lines);
    List<FlagsFileCommand> commands = new ArrayList<>();
    for (List<Setting> unit : reader.units()) {
      commands.addAll(commandsOf(unit));
    }
    return commands;
  }

  /// A comment neither continues a line nor ends a continued one.
  private void read(List<String> lines) throws FlagsFileException {
    StringBuilder joined = new StringBuilder();
    int first = 0;
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (line.stripLeading().matches("[#;].*")) {
        if (FILE_NAME.matcher(line).matches()) {
          nextFile = Optional.of(line);
        }
        continue;
      }
      first = joined.isEmpty() ? i + 1 : first;
      joined.append(line);
      if (isContinued(line)) {
        joined.setCharAt(joined.length() - 1, ' ');
      } else {
        addLine(first, joined.toString().strip());
        joined.setLength(0);
      }
    }
    addLine(first, joined.toString().strip());
  }

  private static boolean isContinued(String line) {
    int end = line.length();
    while (end > 0 && line.charAt(end - 1) == '\\') {
      end--;
    }
    return (line.length() - end) % 2 == 1;
  }

  private void addLine(int number, String line) throws FlagsFileException {
    if (line.isEmpty()) {
      return;
    }
    if (line.matches("\\[[\\w-]+]")) {
      sectionName = line;
      if (line.equals(SERVICE)) {
        beginSection(number);
      }
      return;
    }
    Matcher setting = SETTING.matcher(line);
    if (!setting.matches()) {
      throw new FlagsFileException(
          number,
          line.startsWith("-")
              ? "systemd does not pass this flag, because the line before it does not end with a"
                  + " single backslash; correct or remove the line"
              : "is not a setting of a systemd unit; the file must have only units");
    }
    if (sectionName.equals(SERVICE)) {
      if (sections.isEmpty()) {
        beginSection(number);
      }
      sections.getLast().settings().add(new Setting(number, setting.group(1), setting.group(2)));
    }
  }

  private void beginSection(int line) {
    sections.add(new Section(line, nextFile, new ArrayList<>()));
    nextFile = Optional.empty();
  }

  /// Returns the settings of each unit, followed by those of its drop-ins.
  private List<List<Setting>> units() throws FlagsFileException {
    List<List<Setting>> units = new ArrayList<>();
    for (Section section : sections) {
      if (units.isEmpty() || !section.isDropIn()) {
        units.add(new ArrayList<>());
      } else if (section.file().isEmpty() && units.size() > 1) {
        throw new FlagsFileException(
            section.line(),
            "cannot tell which unit this drop-in belongs to; use the output of \"systemctl cat\"");
      }
      units.getLast().addAll(section.settings());
    }
    return units;
  }

  private static List<FlagsFileCommand> commandsOf(List<Setting> unit) throws FlagsFileException {
    Map<String, String> variables = new HashMap<>();
    for (Setting setting : effective(unit, "Environment")) {
      for (String assignment : SystemdWords.split(setting.value(), setting.line())) {
        String[] parts = assignment.split("=", 2);
        if (parts.length < 2 || !parts[0].matches("[A-Za-z_]\\w*")) {
          throw new FlagsFileException(
              setting.line(),
              "Environment= has a word that is not NAME=VALUE, which systemd ignores; put a value"
                  + " with spaces in quotation marks");
        }
        variables.put(parts[0], parts[1]);
      }
    }
    // Both take precedence over Environment=.
    boolean areVariablesKnown =
        effective(unit, "EnvironmentFile").isEmpty()
            && effective(unit, "UnsetEnvironment").isEmpty();
    List<FlagsFileCommand> commands = new ArrayList<>();
    for (Setting setting : effective(unit, "ExecStart")) {
      List<String> words =
          SystemdWords.command(
              setting.value(), areVariablesKnown ? variables : Map.of(), setting.line());
      commands.add(new FlagsFileCommand(setting.line(), words, variables));
    }
    return commands;
  }

  /// An empty value resets a list.
  private static List<Setting> effective(List<Setting> unit, String key) {
    return unit.reversed().stream()
        .filter(setting -> setting.key().equals(key))
        .takeWhile(setting -> !setting.value().isEmpty())
        .toList()
        .reversed();
  }
}
