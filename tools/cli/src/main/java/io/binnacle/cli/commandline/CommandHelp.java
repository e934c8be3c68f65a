package io.binnacle.cli.commandline;

import io.binnacle.cli.command.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The content of a command's help, which the terminal and the reference lay out differently.
///
/// @param path the words that select the command, such as `binnacle member list`
record CommandHelp(String path, CommandDefinition definition) {
  boolean isRoot() {
    return path.equals(definition.name());
  }

  /// Returns the forms in which the command can be called.
  List<String> usage() {
    List<String> forms = new ArrayList<>();
    if (definition.command().isPresent()) {
      StringBuilder form = new StringBuilder(path);
      String program = "";
      for (Parameter parameter : definition.parameters()) {
        if (parameter.takesRemainingWords()) {
          String words = "-- " + parameter.name() + " [ARG...]";
          program = parameter.isOptional() ? " [" + words + "]" : " " + words;
        } else if (!parameter.isFlag()) {
          form.append(' ').append(parameter.name()).append(parameter.label());
        }
      }
      forms.add(form + (definition.listedSettings().isPresent() ? " [FLAGS]" : "") + program);
    }
    if (!definition.subcommands().isEmpty()) {
      forms.add(path + (isRoot() ? " [COMMAND]" : " COMMAND") + " [FLAGS]");
    }
    return List.copyOf(forms);
  }

  List<CommandHelp> subcommands() {
    return definition.subcommands().stream()
        .map(subcommand -> new CommandHelp(path + " " + subcommand.name(), subcommand))
        .toList();
  }

  /// Returns the command's row in a list of commands.
  HelpEntry summary() {
    return HelpEntry.of(definition.name(), definition.description()).summarized();
  }

  /// Returns the subcommands, the arguments and the flags that only this command has.
  List<HelpSection> ownSections() {
    List<HelpEntry> commands = subcommands().stream().map(CommandHelp::summary).toList();
    if (isRoot()) {
      return CommandAudience.ALL.stream().map(audience -> audience.select(commands)).toList();
    }
    return Stream.of(
            new HelpSection("Commands", commands),
            section("Arguments", definition.parameters().stream().filter(each -> !each.isFlag())),
            section("Flags", definition.parameters().stream().filter(Parameter::isFlag)))
        .filter(section -> !section.entries().isEmpty())
        .toList();
  }

  private static HelpSection section(String title, Stream<Parameter> parameters) {
    return new HelpSection(title, parameters.map(HelpEntry::of).toList());
  }

  /// Returns the settings that affect the command; for the top level, all settings.
  List<HelpSection> allSettings() {
    if (isRoot()) {
      return HelpSection.byTopic(_ -> true);
    }
    return definition
        .listedSettings()
        .map(settings -> HelpSection.byTopic(settings::lists))
        .orElse(List.of());
  }

  /// Returns as many settings as fit one screen.
  List<HelpSection> commonSettings() {
    return definition
        .listedSettings()
        .filter(settings -> !settings.listed().isEmpty())
        .map(
            settings ->
                HelpSection.byTopic(
                    setting ->
                        settings.lists(setting) && (setting.isCommon() || !settings.isLong())))
        .orElse(List.of());
  }
}
