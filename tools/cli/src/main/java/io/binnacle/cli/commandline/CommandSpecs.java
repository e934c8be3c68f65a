package io.binnacle.cli.commandline;

import io.binnacle.cli.command.Parameter;
import io.binnacle.settings.flags.SettingFlags;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/// Describes commands and their parameters to picocli, for parsing and completion. [HelpScreen]
/// writes the help.
final class CommandSpecs {
  private CommandSpecs() {}

  /// Returns a command without its subcommands. One that takes settings lacks them, and the flags
  /// for help and version, until [SettingFlags#addTo].
  static CommandSpec of(CommandDefinition definition) {
    CommandSpec spec = CommandSpec.create().name(definition.name());
    for (Parameter parameter : definition.parameters()) {
      addParameter(spec, parameter);
    }
    if (definition.listedSettings().isEmpty()) {
      SettingFlags.addHelpTo(spec);
    }
    return spec;
  }

  private static void addParameter(CommandSpec spec, Parameter parameter) {
    if (parameter.isFlag()) {
      OptionSpec.Builder option =
          OptionSpec.builder(parameter.names().toArray(String[]::new))
              .type(String.class)
              .paramLabel(parameter.label());
      if (parameter.repeatable()) {
        option
            .type(List.class)
            .auxiliaryTypes(String.class)
            .arity(parameter.label().endsWith("...") ? "1..*" : "1");
      }
      if (parameter.isToggle()) {
        option
            .arity("0..1")
            .fallbackValue("true")
            .preprocessor(
                (words, command, _, parsed) -> {
                  // Otherwise the toggle would take the command's next argument as its value.
                  if (" ".equals(parsed.get("separator"))
                      && !command.positionalParameters().isEmpty()
                      && !words.isEmpty()
                      && !words.peek().matches("true|false")) {
                    words.push("true");
                  }
                  return false;
                });
      }
      spec.addOption(option.build());
      return;
    }
    int position = spec.positionalParameters().size();
    PositionalParamSpec.Builder argument =
        PositionalParamSpec.builder()
            .required(!parameter.isOptional())
            .paramLabel(parameter.name());
    if (parameter.repeatable()) {
      // Flags can follow an earlier argument, so only `--` ends them there.
      spec.parser().stopAtPositional(parameter.takesRemainingWords() && position == 0);
      argument
          .index(position + "..*")
          .type(List.class)
          .auxiliaryTypes(String.class)
          .arity(parameter.isOptional() ? "0..*" : "1..*");
    } else {
      argument.index(Integer.toString(position)).type(String.class).arity("1");
    }
    spec.addPositional(argument.build());
  }
}
