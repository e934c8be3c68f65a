package io.binnacle.cli.commandline;

import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.server.ServerStarter;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.settings.flags.SettingFlags;
import io.binnacle.settings.flags.UsageErrors;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/// Parses command lines by the [CommandTable].
final class CommandParser {
  private final CommandEnvironment environment;
  private final IdentityHashMap<CommandSpec, CommandDefinition> definitions =
      new IdentityHashMap<>();
  private final List<IncompleteCommand> incompleteCommands = new ArrayList<>();
  private final CommandSpec root;

  /// The commands that are not in [#root] yet.
  private final List<CommandDefinition> pendingCommands;

  /// A command that does not have the flags of the settings yet.
  ///
  /// @param listedSettings the settings that its help lists
  private record IncompleteCommand(CommandSpec spec, CommandSettings listedSettings) {}

  /// @param starter starts the server
  CommandParser(CommandEnvironment environment, ServerStarter starter) {
    this.environment = environment;
    CommandDefinition table = CommandTable.root(starter, this::completeParser);
    this.root = specOf(table);
    this.pendingCommands = new ArrayList<>(table.subcommands());
  }

  private void addCommands(Predicate<String> isNeeded) {
    for (Iterator<CommandDefinition> each = pendingCommands.iterator(); each.hasNext(); ) {
      CommandDefinition command = each.next();
      if (isNeeded.test(command.name())) {
        add(root, command);
        each.remove();
      }
    }
  }

  private void add(CommandSpec parent, CommandDefinition definition) {
    CommandSpec spec = specOf(definition);
    definition.subcommands().forEach(subcommand -> add(spec, subcommand));
    parent.addSubcommand(definition.name(), spec);
  }

  private CommandSpec specOf(CommandDefinition definition) {
    CommandSpec spec = CommandSpecs.of(definition);
    definitions.put(spec, definition);
    definition
        .listedSettings()
        .ifPresent(listed -> incompleteCommands.add(new IncompleteCommand(spec, listed)));
    return spec;
  }

  /// Returns the command that the words name; empty after it has printed the help or the version
  /// that they ask for.
  ///
  /// @throws StartException when the words are wrong
  Optional<Invocation> parse(String... words) throws StartException {
    try {
      return invocation(innermost(SettingFlags.parseArgs(parserFor(words), words)));
    } catch (ParameterException e) {
      throw UsageErrors.of(e);
    }
  }

  /// Returns a parser in which the commands that the arguments may name have all their flags.
  /// Adding every command, and giving it the flags of all settings, would delay each start.
  private CommandLine parserFor(String... arguments) {
    List<String> words = List.of(arguments);
    addCommands(name -> words.indexOf(name) == 0);
    if (words.isEmpty() || !root.subcommands().containsKey(words.getFirst())) {
      addCommands(_ -> true);
    }
    // picocli reads further arguments from such a file.
    boolean hasArgumentFile = words.stream().anyMatch(word -> word.startsWith("@"));
    for (Iterator<IncompleteCommand> each = incompleteCommands.iterator(); each.hasNext(); ) {
      IncompleteCommand command = each.next();
      if (hasArgumentFile || words.contains(command.spec().name())) {
        SettingFlags.addTo(command.spec(), command.listedSettings()::lists);
        each.remove();
      }
    }
    return new CommandLine(root)
        .setUnmatchedOptionsArePositionalParams(false)
        .setExpandAtFiles(!runsAnotherProgram(words));
  }

  /// Whether the words end with those of another program, for which `@FILE` is its own argument.
  private boolean runsAnotherProgram(List<String> words) {
    return !words.isEmpty()
        && definitions.values().stream()
            .filter(definition -> definition.name().equals(words.getFirst()))
            .flatMap(definition -> definition.parameters().stream())
            .anyMatch(Parameter::takesRemainingWords);
  }

  /// Returns a parser in which all commands have all their flags.
  private CommandLine completeParser() {
    addCommands(_ -> true);
    return parserFor(
        incompleteCommands.stream().map(command -> command.spec().name()).toArray(String[]::new));
  }

  private Optional<Invocation> invocation(ParseResult parsed) throws StartException {
    CommandDefinition definition = Objects.requireNonNull(definitions.get(parsed.commandSpec()));
    if (isHelpRequested(parsed)) {
      CommandHelp help = new CommandHelp(parsed.commandSpec().qualifiedName(), definition);
      boolean complete = parsed.hasMatchedOption(SettingFlags.HELP_ALL);
      environment.out().print(complete ? HelpScreen.complete(help) : HelpScreen.brief(help));
      environment.out().flush();
      return Optional.empty();
    }
    if (parsed.isVersionHelpRequested()) {
      int _ = VersionCommand.run(environment);
      return Optional.empty();
    }
    if (definition.command().isEmpty()) {
      throw CommandErrors.usage(UsageErrors.incomplete(parsed.commandSpec()));
    }
    return Optional.of(
        new Invocation(
            definition.command().get(),
            SettingFlags.of(parsed),
            arguments(parsed, definition.parameters()),
            definition.listedSettings().orElse(CommandSettings.NONE)));
  }

  private static Arguments arguments(ParseResult parsed, List<Parameter> parameters) {
    Map<String, String> values = new LinkedHashMap<>();
    Set<String> explicitFlags = new HashSet<>();
    int position = 0;
    for (Parameter parameter : parameters) {
      if (parameter.isFlag()) {
        values.put(
            parameter.name(),
            parameter.repeatable()
                ? String.join(",", parsed.matchedOptionValue(parameter.name(), List.<String>of()))
                : parsed.matchedOptionValue(parameter.name(), parameter.defaultValue()));
        if (parsed.hasMatchedOption(parameter.name())) {
          explicitFlags.add(parameter.name());
        }
      } else if (parameter.repeatable()) {
        List<String> words = parsed.matchedPositionalValue(position++, List.<String>of());
        if (!words.isEmpty()) {
          values.put(parameter.name(), String.join(Arguments.WORD_SEPARATOR, words));
        }
      } else {
        values.put(parameter.name(), positionalArgument(parsed, position++));
      }
    }
    return new Arguments(values, explicitFlags);
  }

  /// Returns a positional argument. An empty one is an error, since it usually comes from an unset
  /// shell variable.
  private static String positionalArgument(ParseResult parsed, int position) {
    String word = parsed.matchedPositionalValue(position, "");
    if (word.isEmpty()) {
      CommandSpec command = parsed.commandSpec();
      throw new ParameterException(
          command.commandLine(),
          UsageErrors.missing(command.positionalParameters().get(position), command));
    }
    return word;
  }

  private static boolean isHelpRequested(ParseResult parsed) {
    return parsed.isUsageHelpRequested() || parsed.hasMatchedOption(SettingFlags.HELP_ALL);
  }

  private static ParseResult innermost(ParseResult parsed) {
    ParseResult inner = parsed;
    while (inner.hasSubcommand() && !isHelpRequested(inner) && !inner.isVersionHelpRequested()) {
      inner = inner.subcommand();
    }
    return inner;
  }
}
