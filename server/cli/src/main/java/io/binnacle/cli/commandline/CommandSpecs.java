package io.binnacle.cli.commandline;

import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.configuration.Setting;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/// Describes commands, their parameters and the settings to picocli, for parsing and completion.
/// [HelpScreen] writes the help.
final class CommandSpecs {
  static final String HELP_ALL = "--help-all";

  private CommandSpecs() {}

  /// Returns a command without its subcommands. One that takes settings lacks them, and the flags
  /// for help and version, until [#addSettings].
  static CommandSpec of(CommandDefinition definition) {
    CommandSpec spec = CommandSpec.create().name(definition.name());
    for (Parameter parameter : definition.parameters()) {
      addParameter(spec, parameter);
    }
    if (definition.listedSettings().isEmpty()) {
      addHelp(spec);
    }
    return spec;
  }

  static void addSettings(CommandSpec spec, CommandSettings listedSettings) {
    spec.addOption(
        OptionSpec.builder(SettingFlags.CONFIG).paramLabel("FILE").type(String.class).build());
    Set<String> ownFlags = Set.copyOf(spec.optionsMap().keySet());
    for (Setting setting : Setting.values()) {
      // A command can declare the flag itself, to give it another description and default.
      if (!ownFlags.contains(setting.flag())) {
        boolean hidden = !listedSettings.lists(setting);
        spec.addOption(option(setting, hidden));
      }
    }
    addHelp(spec);
  }

  private static void addHelp(CommandSpec spec) {
    spec.addOption(OptionSpec.builder("-h", "--help").usageHelp(true).type(boolean.class).build());
    spec.addOption(OptionSpec.builder(HELP_ALL).help(true).type(boolean.class).build());
    spec.addOption(
        OptionSpec.builder("-V", "--version").versionHelp(true).type(boolean.class).build());
  }

  private static void addParameter(CommandSpec spec, Parameter parameter) {
    if (parameter.isFlag()) {
      OptionSpec.Builder option =
          OptionSpec.builder(parameter.names().toArray(String[]::new))
              .type(String.class)
              .paramLabel(parameter.label());
      if (parameter.repeatable()) {
        option.type(List.class).auxiliaryTypes(String.class).arity("1");
      }
      if (parameter.isToggle()) {
        option.arity("0..1").fallbackValue("true");
      }
      spec.addOption(option.build());
      return;
    }
    int position = spec.positionalParameters().size();
    if (parameter.takesRemainingWords()) {
      spec.parser().stopAtPositional(true);
      spec.addPositional(
          PositionalParamSpec.builder()
              .index(position + "..*")
              .type(List.class)
              .auxiliaryTypes(String.class)
              .arity("1..*")
              .required(true)
              .paramLabel(parameter.name())
              .build());
      return;
    }
    spec.addPositional(
        PositionalParamSpec.builder()
            .index(Integer.toString(position))
            .type(String.class)
            .arity(parameter.defaultValue().isEmpty() ? "1" : "0..1")
            .required(parameter.defaultValue().isEmpty())
            .paramLabel(parameter.name())
            .build());
  }

  private static OptionSpec option(Setting setting, boolean hidden) {
    OptionSpec.Builder option =
        OptionSpec.builder(setting.flag()).hidden(hidden).type(String.class);
    if (setting.kind() == Setting.Kind.BOOLEAN) {
      return option.arity("0..1").paramLabel("true|false").fallbackValue("true").build();
    }
    if (setting.isRepeatable()) {
      option.type(List.class).auxiliaryTypes(String.class).arity("1");
    }
    return option.paramLabel(setting.label()).build();
  }
}
