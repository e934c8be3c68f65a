package io.binnacle.distribution.command;

import io.binnacle.distribution.configuration.Configuration;
import io.binnacle.distribution.configuration.ConfigurationFile;
import io.binnacle.distribution.configuration.Setting;
import io.binnacle.distribution.configuration.UnknownVariables;
import io.binnacle.distribution.logging.ErrorStreamLogging;
import io.binnacle.kernel.file.PathParser;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.server.StartException;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/// Parses the command line and runs the command. Errors are reported as one line on standard error.
public final class CommandLineInterface {
  private static final String HELP = "--help";
  private static final String CONFIG = "--config";
  private static final String CONFIG_VARIABLE = "BINNACLE_CONFIG";
  private static final String DEFAULT_COMMAND = "dev";

  private final CommandEnvironment environment;
  private final Map<String, Command> commands = new LinkedHashMap<>();
  private final Map<String, List<Parameter>> parameters = new HashMap<>();
  private final List<IncompleteCommand> incompleteCommands = new ArrayList<>();
  private final CommandSpec root;

  /// A command that does not have the flags of the settings yet.
  ///
  /// @param listedSettings the settings that its help lists
  private record IncompleteCommand(CommandSpec spec, CommandSettings listedSettings) {}

  /// Defines all commands and their parameters.
  ///
  /// @param starter starts the server
  public CommandLineInterface(CommandEnvironment commandEnvironment, ServerStarter starter) {
    this.environment = commandEnvironment;
    root = specWithHelp("binnacle", "The Kubernetes control plane in one Java jar.");
    addCommand(
        root,
        "dev",
        "Run one node with everything on (the command when none is given).",
        CommandSettings.SINGLE_SERVER,
        new DevCommand(starter));
    addCommand(
        root,
        "server",
        "Run one node of a cluster.",
        CommandSettings.CLUSTER_NODE,
        new ServerCommand(starter));
    addCommand(
        root,
        "kubeconfig",
        "Print the admin kubeconfig of the data directory, or create one for a person.",
        CommandSettings.FILES,
        (configuration, _, environment) -> KubeconfigCommand.run(configuration, environment));
    addCredentialCommands();
    addCommand(
        root,
        "plugins",
        "List the plugins, what they offer and what is active.",
        CommandSettings.PLUGINS,
        (configuration, _, environment) -> PluginsCommand.run(configuration, environment));
    addCommand(
        root,
        "envtest-assets",
        "Write the folder with which controller-runtime's envtest starts Binnacle.",
        CommandSettings.NONE,
        EnvtestAssetsCommand::run,
        EnvtestAssetsCommand.FOLDER);
    addStoreCommands();
    CommandSpec config = specWithHelp("config", "Show or check the configuration.");
    root.addSubcommand("config", config);
    addCommand(
        config,
        "print",
        "Show the effective configuration and where each value comes from.",
        CommandSettings.ALL,
        (configuration, _, environment) -> ConfigCommands.print(configuration, environment));
    addCommand(
        config,
        "check",
        "Check the configuration, plugins' sections included.",
        CommandSettings.ALL,
        (configuration, _, environment) -> ConfigCommands.check(configuration, environment));
    CommandSpec version = specWithHelp("version", "Print the version.");
    commands.put(
        "binnacle version", (configuration, _, environment) -> VersionCommand.run(environment));
    root.addSubcommand("version", version);
    addClusterCommands();
  }

  /// Commands that make credentials for clients.
  private void addCredentialCommands() {
    addCommand(
        findOrAddGroup("kubeconfig", ""),
        "create",
        "Make a kubeconfig for a person, with a client certificate.",
        CommandSettings.FILES,
        new CreateKubeconfigCommand(Clock.systemUTC()),
        CreateKubeconfigCommand.PARAMETERS.toArray(Parameter[]::new));
    addCommand(
        findOrAddGroup("token", "Make tokens for people and service accounts."),
        "create",
        "Make a token for a service account, or a static one for a person.",
        CommandSettings.TOKENS,
        new CreateTokenCommand(new SecureRandom()),
        CreateTokenCommand.PARAMETERS.toArray(Parameter[]::new));
  }

  /// Commands for joining nodes and for certificates.
  private void addClusterCommands() {
    addCommand(
        findOrAddGroup("member", "Let nodes join the cluster."),
        "token",
        "Make a token for a node that joins; print it with the hash of the cluster's CA.",
        CommandSettings.CLIENT,
        new JoinTokenCommand(Clock.systemUTC(), new SecureRandom()),
        JoinTokenCommand.TTL);
    CommandSpec certs =
        findOrAddGroup("certs", "Show or renew the certificates of the data directory.");
    addCommand(
        certs,
        "list",
        "Print one line per certificate: name, subject, expiry, days left.",
        CommandSettings.FILES,
        (configuration, _, environment) ->
            CertsCommands.list(configuration, environment, Clock.systemUTC()));
    addCommand(
        certs,
        "renew",
        "Renew all certificates but those of the CAs; a running server reloads them.",
        CommandSettings.FILES,
        (configuration, _, environment) ->
            CertsCommands.renew(configuration, environment, Clock.systemUTC()));
  }

  /// Returns the command group of that name; if there is none yet, creates it with the description.
  private CommandSpec findOrAddGroup(String name, String description) {
    CommandLine existing = root.subcommands().get(name);
    if (existing != null) {
      return existing.getCommandSpec();
    }
    CommandSpec created = specWithHelp(name, description);
    root.addSubcommand(name, created);
    return created;
  }

  /// Commands for backups, maintenance and members.
  private void addStoreCommands() {
    Parameter file = Parameter.positional(BackupCommand.FILE, "the backup; - for standard output");
    addCommand(
        root,
        "backup",
        "Write a backup of a running server's store.",
        CommandSettings.CLIENT,
        BackupCommand::run,
        file,
        BackupKeyFlag.PARAMETER);
    addCommand(
        root,
        "restore",
        "Fill an empty data directory from a backup.",
        CommandSettings.OFFLINE_STORE,
        RestoreCommand::run,
        Parameter.positional(BackupCommand.FILE, "the backup"),
        RestoreCommand.BUMP_PARAMETER,
        BackupKeyFlag.PARAMETER);
    addCommand(
        root,
        "verify",
        "Verify a backup, or a data directory that is not in use.",
        CommandSettings.OFFLINE_STORE,
        VerifyCommand::run,
        Parameter.positional(VerifyCommand.SUBJECT, "a backup or a data directory"),
        BackupKeyFlag.PARAMETER);
    addCommand(
        root,
        "status",
        "Show a running server's node, store and members.",
        CommandSettings.CLIENT,
        (configuration, _, environment) -> StatusCommand.status(configuration, environment));
    addCommand(
        root,
        "defragment",
        "Give space that a running server's store no longer uses back to the disk.",
        CommandSettings.CLIENT,
        (configuration, _, environment) -> StatusCommand.defragment(configuration, environment));
    addCommand(
        findOrAddGroup("secrets", "Encrypt what is stored."),
        "reencrypt",
        "Encrypt all stored objects with the current key; remove earlier values from all files.",
        CommandSettings.CLIENT,
        (configuration, _, environment) -> ReencryptCommand.run(configuration, environment));
    CommandSpec member =
        specWithHelp("member", "Show or change the members of a replicated store.");
    root.addSubcommand("member", member);
    addCommand(
        member,
        "list",
        "Print one line per member: name, role, address, applied index, lag.",
        CommandSettings.CLIENT,
        (configuration, _, environment) -> MemberCommands.list(configuration, environment));
    Parameter name = Parameter.positional(MemberCommands.NAME, "the member's name");
    addCommand(
        member,
        "promote",
        "Make a learner that has caught up a voter.",
        CommandSettings.CLIENT,
        MemberCommands::promote,
        name);
    addCommand(
        member,
        "remove",
        "Remove a member permanently.",
        CommandSettings.CLIENT,
        MemberCommands::remove,
        name);
    addCommand(
        member,
        "move-leader",
        "Make a voter the leader.",
        CommandSettings.CLIENT,
        MemberCommands::moveLeader,
        name);
  }

  /// Runs the command that `arguments` name.
  ///
  /// @return the exit status
  public int run(String... arguments) {
    String[] words = withDefaultCommand(arguments);
    CommandLine line = parserFor(words);
    line.setUnmatchedOptionsArePositionalParams(false);
    try {
      return execute(innermost(line.parseArgs(words)));
    } catch (ParameterException e) {
      return reportError(ExitStatus.USAGE, UsageErrors.of(e));
    } catch (SpiException e) {
      return reportError(ExitStatus.of(e), String.valueOf(e.getMessage()));
    }
  }

  /// Returns the configuration that a command would run with.
  ///
  /// @param arguments the command and its flags
  /// @throws SpiException with the message that the command would print
  Configuration configurationOf(String... arguments) throws SpiException {
    try {
      return configuration(innermost(parserFor(arguments).parseArgs(arguments)));
    } catch (ParameterException e) {
      throw new StartException(ErrorKind.CALLER, UsageErrors.of(e), e);
    }
  }

  /// Returns a parser in which the commands that the arguments may name have all their flags.
  /// Giving every command the flags of all settings would delay each start.
  private CommandLine parserFor(String... arguments) {
    List<String> words = List.of(arguments);
    // picocli reads further arguments from such a file.
    boolean hasArgumentFile = words.stream().anyMatch(word -> word.startsWith("@"));
    for (Iterator<IncompleteCommand> each = incompleteCommands.iterator(); each.hasNext(); ) {
      IncompleteCommand command = each.next();
      if (hasArgumentFile || words.contains(command.spec().name())) {
        addSettings(command.spec(), command.listedSettings());
        each.remove();
      }
    }
    return new CommandLine(root);
  }

  private int execute(ParseResult parsed) throws SpiException {
    CommandLine line = parsed.commandSpec().commandLine();
    if (parsed.isUsageHelpRequested()) {
      line.usage(environment.out());
      return ExitStatus.CLEAN;
    }
    if (parsed.isVersionHelpRequested()) {
      return VersionCommand.run(environment);
    }
    Command command = commands.get(parsed.commandSpec().qualifiedName());
    if (command == null) {
      return reportError(ExitStatus.USAGE, UsageErrors.incomplete(parsed.commandSpec()));
    }
    UnknownVariables.of(environment.variables()).forEach(environment::warn);
    Configuration configuration = configuration(parsed);
    ErrorStreamLogging.setLevel(configuration.text(Setting.LOG_LEVEL));
    if (configuration.text(Setting.LOGGING_FORMAT).equals("json")) {
      ErrorStreamLogging.useJson();
    }
    return command.run(configuration, arguments(parsed), environment);
  }

  private Arguments arguments(ParseResult parsed) {
    Map<String, String> values = new LinkedHashMap<>();
    Set<String> explicitFlags = new HashSet<>();
    int position = 0;
    for (Parameter parameter :
        parameters.getOrDefault(parsed.commandSpec().qualifiedName(), List.of())) {
      if (parameter.isFlag()) {
        values.put(
            parameter.name(),
            parameter.repeatable()
                ? String.join(",", parsed.matchedOptionValue(parameter.name(), List.<String>of()))
                : parsed.matchedOptionValue(parameter.name(), parameter.defaultValue()));
        if (parsed.hasMatchedOption(parameter.name())) {
          explicitFlags.add(parameter.name());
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

  private Configuration configuration(ParseResult parsed) throws SpiException {
    EnumMap<Setting, String> flags = new EnumMap<>(Setting.class);
    for (Setting setting : Setting.values()) {
      if (parsed.hasMatchedOption(setting.flag())) {
        flags.put(
            setting,
            setting.isRepeatable()
                ? setting.join(parsed.matchedOptionValue(setting.flag(), List.<String>of()))
                : parsed.matchedOptionValue(setting.flag(), ""));
      }
    }
    return Configuration.of(flags, environment.variables(), configurationFile(parsed));
  }

  private Optional<ConfigurationFile> configurationFile(ParseResult parsed) throws SpiException {
    boolean isFlagGiven = parsed.hasMatchedOption(CONFIG);
    String file = isFlagGiven ? parsed.matchedOptionValue(CONFIG, "") : configVariable();
    if (file.isEmpty() && !isFlagGiven) {
      return Optional.empty();
    }
    try {
      return Optional.of(ConfigurationFile.read(PathParser.parse(file)));
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(
          isFlagGiven ? CONFIG : CONFIG_VARIABLE, String.valueOf(e.getMessage()));
    }
  }

  private String configVariable() {
    return environment.variables().getOrDefault(CONFIG_VARIABLE, "");
  }

  private int reportError(int status, String message) {
    environment.err().println("binnacle: " + message.replaceAll("\\s*\\R\\s*", " "));
    return status;
  }

  /// Adds the default command if the arguments name none, and turns `help COMMAND` into `COMMAND
  /// --help`.
  private static String[] withDefaultCommand(String... arguments) {
    List<String> words = new ArrayList<>(List.of(arguments));
    if (!words.isEmpty() && words.getFirst().equals("help")) {
      words.removeFirst();
      words.add(HELP);
    }
    boolean hasCommand =
        !words.isEmpty()
            && (!words.getFirst().startsWith("-")
                || List.of(HELP, "-h").contains(words.getFirst()));
    if (!hasCommand) {
      words.addFirst(DEFAULT_COMMAND);
    }
    return words.toArray(String[]::new);
  }

  private static ParseResult innermost(ParseResult parsed) {
    ParseResult inner = parsed;
    while (inner.hasSubcommand()
        && !inner.isUsageHelpRequested()
        && !inner.isVersionHelpRequested()) {
      inner = inner.subcommand();
    }
    return inner;
  }

  /// Returns a command that only has the flags for help and version, such as a group of commands.
  private static CommandSpec specWithHelp(String name, String description) {
    CommandSpec spec = newSpec(name, description);
    addHelp(spec);
    return spec;
  }

  private static CommandSpec newSpec(String name, String description) {
    CommandSpec spec = CommandSpec.create().name(name);
    spec.usageMessage().description(description).abbreviateSynopsis(true).sortOptions(false);
    return spec;
  }

  private static void addHelp(CommandSpec spec) {
    spec.addOption(
        OptionSpec.builder("-h", HELP)
            .usageHelp(true)
            .type(boolean.class)
            .description("Show this help.")
            .build());
    spec.addOption(
        OptionSpec.builder("-V", "--version")
            .versionHelp(true)
            .type(boolean.class)
            .description("Print the version.")
            .build());
  }

  private void addCommand(
      CommandSpec parent,
      String name,
      String description,
      CommandSettings listedSettings,
      Command command,
      Parameter... commandParameters) {
    CommandSpec spec = newSpec(name, description);
    for (Parameter parameter : commandParameters) {
      addParameter(spec, parameter);
    }
    parent.addSubcommand(name, spec);
    incompleteCommands.add(new IncompleteCommand(spec, listedSettings));
    commands.put(spec.qualifiedName(), command);
    parameters.put(spec.qualifiedName(), List.of(commandParameters));
  }

  private static void addSettings(CommandSpec spec, CommandSettings listedSettings) {
    spec.addOption(
        OptionSpec.builder(CONFIG)
            .paramLabel("FILE")
            .type(String.class)
            .description("the configuration file (" + CONFIG_VARIABLE + ")")
            .build());
    for (Setting setting : Setting.values()) {
      boolean hidden = !listedSettings.lists(setting);
      spec.addOption(option(setting, hidden));
    }
    addHelp(spec);
    if (!listedSettings.listsAll()) {
      spec.usageMessage()
          .footer(
              "",
              "\"binnacle config check --help\" lists all settings, which every command takes.");
    }
  }

  private static void addParameter(CommandSpec spec, Parameter parameter) {
    String shownDefault =
        parameter.defaultValue().isEmpty() ? "" : " [" + parameter.defaultValue() + "]";
    if (parameter.isFlag()) {
      OptionSpec.Builder option =
          OptionSpec.builder(parameter.name())
              .type(String.class)
              .paramLabel(parameter.label())
              .description(parameter.description() + shownDefault);
      if (parameter.repeatable()) {
        option.type(List.class).auxiliaryTypes(String.class).arity("1");
      }
      spec.addOption(option.build());
      return;
    }
    int position = spec.positionalParameters().size();
    spec.addPositional(
        PositionalParamSpec.builder()
            .index(Integer.toString(position))
            .type(String.class)
            .arity(parameter.defaultValue().isEmpty() ? "1" : "0..1")
            .required(parameter.defaultValue().isEmpty())
            .paramLabel(parameter.name())
            .description(parameter.description() + shownDefault)
            .build());
  }

  private static OptionSpec option(Setting setting, boolean hidden) {
    String shownDefault =
        setting.defaultValue().isEmpty() ? "" : " [" + setting.defaultValue() + "]";
    OptionSpec.Builder option =
        OptionSpec.builder(setting.flag())
            .hidden(hidden)
            .type(String.class)
            .description(setting.description() + shownDefault);
    if (setting.kind() == Setting.Kind.BOOLEAN) {
      return option.arity("0..1").paramLabel("true|false").fallbackValue("true").build();
    }
    if (setting.isRepeatable()) {
      option.type(List.class).auxiliaryTypes(String.class).arity("1");
    }
    return option.paramLabel(setting.label()).build();
  }
}
