package io.binnacle.cli.commandline;

import io.binnacle.cli.command.Command;
import io.binnacle.cli.command.Parameter;
import java.util.List;
import java.util.Optional;

/// A word of the command line: a command, a group of commands, or both.
///
/// @param description its line in the help
/// @param command empty for a mere group
/// @param listedSettings the settings that its help lists; empty if it takes none
record CommandDefinition(
    String name,
    String description,
    Optional<Command> command,
    Optional<CommandSettings> listedSettings,
    List<Parameter> parameters,
    List<CommandDefinition> subcommands) {
  static CommandDefinition group(
      String name, String description, List<CommandDefinition> subcommands) {
    return new CommandDefinition(
        name, description, Optional.empty(), Optional.empty(), List.of(), subcommands);
  }

  static CommandDefinition command(
      String name,
      String description,
      CommandSettings listedSettings,
      Command command,
      Parameter... parameters) {
    return command(name, description, listedSettings, command, List.of(parameters));
  }

  static CommandDefinition command(
      String name,
      String description,
      CommandSettings listedSettings,
      Command command,
      List<Parameter> parameters) {
    return new CommandDefinition(
        name,
        description,
        Optional.of(command),
        Optional.of(listedSettings),
        parameters,
        List.of());
  }

  static CommandDefinition withoutSettings(String name, String description, Command command) {
    return new CommandDefinition(
        name, description, Optional.of(command), Optional.empty(), List.of(), List.of());
  }

  CommandDefinition withSubcommands(CommandDefinition... others) {
    return new CommandDefinition(
        name, description, command, listedSettings, parameters, List.of(others));
  }
}
