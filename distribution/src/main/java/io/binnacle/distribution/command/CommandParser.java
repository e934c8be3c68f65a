package io.binnacle.distribution.command;

import io.binnacle.distribution.configuration.Setting;
import io.binnacle.kernel.server.StartException;
import io.binnacle.spi.ErrorKind;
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

/// Defines all commands with their parameters and their help, and parses command lines.
final class CommandParser {
  private final CommandEnvironment environment;
  private final Map<String, Command> commands = new LinkedHashMap<>();
  private final Map<String, List<Parameter>> parameters = new HashMap<>();
  private final List<IncompleteCommand> incompleteCommands = new ArrayList<>();
  private final CommandSpec root;

  /// A command that does not have the flags of the settings yet.
  ///
  /// @param listedSettings the settings that its help lists
  private record IncompleteCommand(CommandSpec spec, CommandSettings listedSettings) {}

  /// @param starter starts the server
  CommandParser(CommandEnvironment commandEnvironment, ServerStarter starter) {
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
    addReplacementCommands();
    addEtcdSnapshotCommands();
    addLogLevelCommands();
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
    addCommand(
        root,
        "completion",
        "Print the script with which a shell completes commands and flags.",
        CommandSettings.NONE,
        new CompletionCommand(this::completeParser),
        CompletionCommand.SHELL);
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
        findOrAddGroup("kubeconfig", ""),
        "add-nodes",
        "Add a context for each node of the cluster to a kubeconfig.",
        CommandSettings.CLIENT,
        AddNodesCommand::run,
        AddNodesCommand.FILE);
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
        findOrAddGroup("certs", "Show, renew or make certificates; rotate the CAs.");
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
    addCommand(
        certs,
        "etcd-client",
        "Make a certificate and a key for a client of the etcd endpoint.",
        CommandSettings.FILES,
        new EtcdClientCertificateCommand(Clock.systemUTC()),
        EtcdClientCertificateCommand.PARAMETERS.toArray(Parameter[]::new));
    addRotateCommands(certs);
  }

  /// Commands that replace the cluster's authorities.
  private void addRotateCommands(CommandSpec certs) {
    CommandSpec rotate = specWithHelp("rotate", "Replace the CAs of a running cluster, in phases.");
    certs.addSubcommand("rotate", rotate);
    addCommand(
        rotate,
        "start",
        "Make new CAs, which all nodes trust beside the old ones.",
        CommandSettings.CLIENT,
        (configuration, _, environment) -> RotateCommands.start(configuration, environment));
    addCommand(
        rotate,
        "switch",
        "Issue all certificates by the new CAs; those of the old ones stay valid.",
        CommandSettings.CLIENT,
        (configuration, _, environment) -> RotateCommands.switchOver(configuration, environment));
    addCommand(
        rotate,
        "finish",
        "Drop the old CAs; their certificates are refused from then on.",
        CommandSettings.CLIENT,
        RotateCommands::finish,
        RotateCommands.UNUSED_FOR);
    addCommand(
        rotate,
        "cancel",
        "Drop the new CAs, before the switch.",
        CommandSettings.CLIENT,
        (configuration, _, environment) -> RotateCommands.cancel(configuration, environment));
    addCommand(
        rotate,
        "status",
        "Show the phase, the nodes that are in it, and clients of the old CA.",
        CommandSettings.CLIENT,
        (configuration, _, environment) -> RotateCommands.status(configuration, environment));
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

  /// Commands that replace the store of a stopped node.
  private void addReplacementCommands() {
    addCommand(
        root,
        "migrate",
        "Move the data of a stopped node into another store.",
        CommandSettings.STOPPED_STORE,
        MigrateCommand::run,
        MigrateCommand.TO);
    addCommand(
        root,
        "recover",
        "Make a new cluster of a stopped member whose quorum is lost for good.",
        CommandSettings.STOPPED_STORE,
        RecoverCommand::run,
        RecoverCommand.PARAMETERS.toArray(Parameter[]::new));
  }

  private void addLogLevelCommands() {
    CommandSpec group = findOrAddGroup("log-level", "Show or change what a running server logs.");
    addCommand(
        group,
        "list",
        "Print the general level, and the loggers that have another.",
        CommandSettings.CLIENT,
        (configuration, _, environment) -> LogLevelCommands.list(configuration, environment));
    addCommand(
        group,
        "set",
        "Set the general level, or that of a logger, until the server ends.",
        CommandSettings.CLIENT,
        LogLevelCommands::set,
        LogLevelCommands.LEVEL,
        LogLevelCommands.LOGGER);
    addCommand(
        group,
        "reset",
        "Go back to the levels of the start, or give a logger the general level.",
        CommandSettings.CLIENT,
        LogLevelCommands::reset,
        LogLevelCommands.LOGGER);
  }

  /// Commands that read and write etcd's snapshots.
  private void addEtcdSnapshotCommands() {
    addCommand(
        root,
        "import",
        "Fill an empty data directory from a snapshot of etcd.",
        CommandSettings.IMPORT,
        new ImportCommand(Clock.systemUTC(), new SecureRandom()),
        ImportCommand.PARAMETERS.toArray(Parameter[]::new));
    addCommand(
        root,
        "export",
        "Write a snapshot for etcd, of a running server or of a backup.",
        CommandSettings.CLIENT,
        ExportCommand::run,
        Parameter.positional(BackupCommand.FILE, "the snapshot"),
        ExportCommand.BACKUP,
        BackupKeyFlag.PARAMETER);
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
        StatusCommand::status,
        FormatFlag.PARAMETER);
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
        "Print one line per member: name, role, address, applied index, lag, version.",
        CommandSettings.CLIENT,
        MemberCommands::list,
        FormatFlag.PARAMETER);
    Parameter name = MemberCommands.NAME;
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

  /// Returns the command that the words name; empty after it has printed the help or the version
  /// that they ask for.
  ///
  /// @throws StartException when the words are wrong
  Optional<Invocation> parse(String... words) throws StartException {
    try {
      return invocation(innermost(parserFor(words).parseArgs(words)));
    } catch (ParameterException e) {
      throw usageError(e);
    }
  }

  /// Returns the settings among the words, which begin with a command.
  ///
  /// @throws StartException when the words are wrong
  SettingFlags settingFlags(String... words) throws StartException {
    try {
      return settingFlags(innermost(parserFor(words).parseArgs(words)));
    } catch (ParameterException e) {
      throw usageError(e);
    }
  }

  private static StartException usageError(ParameterException cause) {
    return new StartException(ErrorKind.CALLER, UsageErrors.of(cause), cause);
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
    return new CommandLine(root).setUnmatchedOptionsArePositionalParams(false);
  }

  /// Returns a parser in which all commands have all their flags.
  private CommandLine completeParser() {
    return parserFor(
        incompleteCommands.stream().map(command -> command.spec().name()).toArray(String[]::new));
  }

  private Optional<Invocation> invocation(ParseResult parsed) throws StartException {
    if (parsed.isUsageHelpRequested()) {
      parsed.commandSpec().commandLine().usage(environment.out());
      return Optional.empty();
    }
    if (parsed.isVersionHelpRequested()) {
      int _ = VersionCommand.run(environment);
      return Optional.empty();
    }
    Command command = commands.get(parsed.commandSpec().qualifiedName());
    if (command == null) {
      throw new StartException(ErrorKind.CALLER, UsageErrors.incomplete(parsed.commandSpec()));
    }
    return Optional.of(new Invocation(command, settingFlags(parsed), arguments(parsed)));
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

  private static SettingFlags settingFlags(ParseResult parsed) {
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
    return new SettingFlags(
        flags,
        parsed.hasMatchedOption(SettingFlags.CONFIG)
            ? Optional.of(parsed.matchedOptionValue(SettingFlags.CONFIG, ""))
            : Optional.empty());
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
        OptionSpec.builder("-h", "--help")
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
        OptionSpec.builder(SettingFlags.CONFIG)
            .paramLabel("FILE")
            .type(String.class)
            .description("the configuration file (" + SettingFlags.CONFIG_VARIABLE + ")")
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
          OptionSpec.builder(parameter.names().toArray(String[]::new))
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
