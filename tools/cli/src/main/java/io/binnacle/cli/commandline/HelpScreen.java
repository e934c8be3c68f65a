package io.binnacle.cli.commandline;

import io.binnacle.cli.commandline.CommandDefinition.Example;
import io.binnacle.settings.flags.SettingFlags;
import java.util.ArrayList;
import java.util.List;

/// Lays out a command's help for a terminal. picocli's tables would break lines within file names
/// such as `admin.kubeconfig`.
final class HelpScreen {
  private static final int WIDTH = 100;

  /// A longer term has its description on the next line, which leaves room for all descriptions.
  private static final int MAX_TERM_WIDTH = 32;

  private static final String INDENT = "  ";
  private static final String GAP = "  ";

  private static final HelpSection HELP_FLAGS =
      new HelpSection(
          "Help",
          List.of(
              HelpEntry.of("-h, --help", "Show the common flags."),
              HelpEntry.of(SettingFlags.HELP_ALL, "Show all flags with their full descriptions."),
              HelpEntry.of("-V, --version", "Print the version.")));

  private final StringBuilder text = new StringBuilder();

  private HelpScreen() {}

  /// Returns the output of `--help`, which fits one screen.
  static String brief(CommandHelp help) {
    List<HelpSection> sections = new ArrayList<>(help.ownSections());
    help.commonSettings().forEach(section -> sections.add(section.summarized()));
    HelpScreen screen = new HelpScreen();
    screen.addBody(help, sections);
    if (help.isRoot()) {
      // The list of commands leaves room for only one line.
      screen.addLine(
          "Run \"binnacle COMMAND --help\" for help on a command, or \"binnacle --help-all\" for"
              + " all flags.");
      return screen.text.toString();
    }
    if (!help.subcommands().isEmpty()) {
      screen.addLine("Run \"" + help.path() + " COMMAND --help\" for help on a command.");
    }
    boolean hasFlags = help.definition().listedSettings().isPresent();
    String pathWithFlags = hasFlags ? help.path() : CommandTable.PROGRAM;
    screen.addLine("Run \"" + pathWithFlags + " --help-all\" for the complete list of flags.");
    return screen.text.toString();
  }

  /// Returns the output of `--help-all`.
  static String complete(CommandHelp help) {
    List<HelpSection> sections = new ArrayList<>(help.ownSections());
    sections.addAll(help.allSettings());
    sections.add(HELP_FLAGS);
    HelpScreen screen = new HelpScreen();
    screen.addBody(help, sections);
    screen.addWrapped(
        "",
        "Every command accepts all server flags. You can also set a"
            + " server flag in the environment or the configuration file: --data-dir is"
            + " BINNACLE_DATA_DIR and data-dir.");
    return screen.text.toString();
  }

  private void addBody(CommandHelp help, List<HelpSection> sections) {
    addWrapped("", help.definition().description());
    if (help.isRoot()) {
      // The list of commands needs the lines.
      addLine("Usage: " + help.usage().getFirst());
    } else {
      addHeading("Usage");
      help.usage().forEach(form -> addLine(INDENT + form));
    }
    int termWidth =
        sections.stream()
            .flatMap(section -> section.entries().stream())
            .mapToInt(entry -> entry.term().length())
            .filter(width -> width <= MAX_TERM_WIDTH)
            .max()
            .orElse(0);
    for (HelpSection section : sections) {
      addHeading(section.title());
      section.entries().forEach(entry -> addEntry(entry, termWidth));
    }
    addHeading("Examples");
    for (Example example : help.definition().examples()) {
      if (help.isRoot()) {
        addLine(INDENT + example.line() + GAP + "# " + example.purpose());
      } else {
        addLine(INDENT + "# " + example.purpose());
        addLine(INDENT + example.line());
      }
    }
    if (!help.isRoot()) {
      addLine("");
    }
  }

  private void addEntry(HelpEntry entry, int termWidth) {
    String term = entry.term();
    if (term.length() > termWidth) {
      addLine(INDENT + term);
      term = "";
    }
    boolean showsDefault = !List.of("", "false").contains(entry.defaultValue());
    addWrapped(
        INDENT + term + " ".repeat(termWidth - term.length()) + GAP,
        entry.description() + (showsDefault ? " [default: " + entry.defaultValue() + "]" : ""));
  }

  /// Adds a paragraph that starts after `prefix` and continues in the same column.
  private void addWrapped(String prefix, String paragraph) {
    String line = prefix;
    String separator = "";
    for (String word : paragraph.split(" ", -1)) {
      if (!separator.isEmpty() && line.length() + separator.length() + word.length() > WIDTH) {
        addLine(line);
        line = " ".repeat(prefix.length()) + word;
      } else {
        line += separator + word;
      }
      separator = " ";
    }
    addLine(line);
  }

  private void addHeading(String title) {
    addLine("");
    addLine(title + ":");
  }

  private void addLine(String line) {
    text.append(line).append(System.lineSeparator());
  }
}
