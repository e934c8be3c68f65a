package io.binnacle.cli.commandline;

import static io.binnacle.cli.commandline.CommandDefinition.command;
import static io.binnacle.cli.commandline.CommandDefinition.group;

import io.binnacle.cli.command.Command;
import io.binnacle.cli.command.Confirmation;
import io.binnacle.cli.command.kit.GoKitCommand;
import io.binnacle.cli.command.kit.JavaKitCommand;
import io.binnacle.cli.command.kit.ProjectKitCommands;
import io.binnacle.cli.command.kit.PythonKitCommand;
import io.binnacle.cli.command.plugin.DescribePluginCommand;
import io.binnacle.cli.command.plugin.PluginsCommand;
import io.binnacle.cli.command.plugin.ReinstallPluginCommand;
import io.binnacle.cli.command.plugin.UninstallPluginCommand;
import io.binnacle.cli.command.server.ConfigCommands;
import io.binnacle.cli.command.server.DevCommand;
import io.binnacle.cli.command.server.ServerCommand;
import io.binnacle.cli.command.server.ServerStarter;
import io.binnacle.cli.command.server.ValidateCommand;
import io.binnacle.cli.jvm.AotCacheCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine;

/// All commands with their parameters and their help. A top-level command also needs a
/// [CommandAudience].
final class CommandTable {
  static final String PROGRAM = "binnacle";

  private CommandTable() {}

  /// @param starter starts the server
  /// @param completeParser returns a parser in which all commands have all their flags
  static CommandDefinition root(ServerStarter starter, Supplier<CommandLine> completeParser) {
    List<CommandDefinition> all = new ArrayList<>(servers(starter));
    all.add(LocalClusterCommandTable.cluster());
    all.addAll(CredentialCommandTable.credentials());
    all.add(CredentialCommandTable.certs());
    all.addAll(ClusterCommandTable.maintenance());
    all.addAll(DashboardCommandTable.commands());
    all.add(ClusterCommandTable.member());
    all.add(ClusterCommandTable.node());
    all.add(ClusterCommandTable.logLevel());
    all.addAll(DataCommandTable.backups());
    all.addAll(DataCommandTable.moves());
    all.add(KubernetesCommandTable.kubernetes());
    all.add(validate());
    all.add(config());
    all.add(plugins());
    all.add(aotCache());
    all.add(kit());
    all.addAll(TestCommandTable.commands());
    all.add(
        CommandDefinition.withoutSettings(
                "version",
                "Print the versions of Binnacle, the Kubernetes API, the SPI and Java.",
                call -> VersionCommand.run(call.environment()))
            .withExample("Print the versions", "binnacle version"));
    all.add(
        command(
                "completion",
                "Print a shell completion script.",
                CommandSettings.NONE,
                new CompletionCommand(completeParser),
                CompletionCommand.SHELL)
            .withExample(
                "Enable completion in the current shell", "source <(binnacle completion bash)"));
    return group(
            PROGRAM,
            "Binnacle is a Kubernetes control plane in one Java jar.",
            all.toArray(CommandDefinition[]::new))
        .withFirstExampleOnly();
  }

  private static List<CommandDefinition> servers(ServerStarter starter) {
    return List.of(
        command(
                "dev",
                "Run a single server with controllers, a scheduler and a hollow node. This is the"
                    + " default command.",
                CommandSettings.SINGLE_SERVER,
                LocalClusterCommandTable.withNamedClusters(call -> DevCommand.run(call, starter)))
            .withExample(
                "Start a local cluster that keeps its data in ./binnacle-data", "binnacle dev")
            .withExample(
                "Start a throwaway API server on a free port",
                "binnacle dev --ephemeral --secure-port 0"),
        command(
                "server",
                "Run a member of a highly available (HA) cluster.",
                CommandSettings.MEMBER,
                call -> ServerCommand.run(call, starter))
            .withExample(
                "Run this on each of the three machines",
                "binnacle server --servers 10.0.0.1,10.0.0.2,10.0.0.3 --cluster-secret-file secret")
            .withExample(
                "Join a cluster with the output of \"binnacle member token\"",
                "binnacle server --name b --bind-address 10.0.0.2 --join URL --token TOKEN"
                    + " --ca-hash HASH"),
        command(
                "init",
                "Create a new cluster in an empty data directory, and exit. Takes the flags of the"
                    + " server command.",
                CommandSettings.MEMBER,
                call -> ServerCommand.init(call, starter))
            .withExample("Create a cluster", "binnacle init --name a --data-dir /var/lib/binnacle")
            .withExample(
                "Create the cluster of a configuration file",
                "binnacle init --config binnacle.yaml"));
  }

  private static CommandDefinition validate() {
    return command(
            "validate",
            "Check manifests as an API server would, without a cluster. Exits with 1 for errors, and with 3"
                + " if an object cannot be checked. --kubernetes-version can be a comma-separated list or all.",
            CommandSettings.VALIDATE,
            ValidateCommand::run,
            ValidateCommand.PARAMETERS)
        .withExample(
            "Check the upgrade of a Helm chart",
            "helm template web ./chart --include-crds | binnacle validate - --from old.yaml");
  }

  private static CommandDefinition plugins() {
    return command(
            "plugins",
            "List the plugins and their extensions. Shows each plugin's version and source,"
                + " which extensions are active, and which plugins failed to load.",
            CommandSettings.PLUGINS,
            PluginsCommand::run)
        .withExample("List the plugins", "binnacle plugins")
        .withExample(
            "Load plugins from another directory",
            "binnacle plugins --plugins-dir /opt/binnacle/plugins")
        .withSubcommands(
            command(
                    "describe",
                    "Print a plugin's extensions, configuration keys and objects.",
                    CommandSettings.PLUGINS,
                    DescribePluginCommand::run,
                    DescribePluginCommand.NAME)
                .withExample(
                    "Show the keys and defaults of a plugin", "binnacle plugins describe backups"),
            command(
                    "uninstall",
                    "Delete a plugin's objects from the cluster. Shows them first, and waits for the plugin's"
                        + " finalizers. Remove the jar afterward.",
                    CommandSettings.CLIENT,
                    Command.printingTarget(UninstallPluginCommand::run),
                    UninstallPluginCommand.PARAMETERS)
                .withExample(
                    "Show what would be deleted", "binnacle plugins uninstall backups --dry-run"),
            command(
                    "reinstall",
                    "Apply a plugin's objects after a downgrade or an uninstallation. Every server must have"
                        + " the same version of the plugin.",
                    CommandSettings.CLIENT,
                    Command.printingTarget(ReinstallPluginCommand::run),
                    DescribePluginCommand.NAME,
                    Confirmation.YES)
                .withExample(
                    "Downgrade the objects to the servers' version",
                    "binnacle plugins reinstall backups"));
  }

  private static CommandDefinition aotCache() {
    return command(
            "aot-cache",
            "Build the AOT cache that speeds up startup. Prints the path of the cache. With"
                + " --ephemeral, builds the cache for ephemeral servers and envtest.",
            CommandSettings.AOT_CACHE,
            AotCacheCommand::run,
            AotCacheCommand.OUTPUT)
        .withExample("Build the cache for dev and server", "binnacle aot-cache")
        .withExample("Build the cache for tests", "binnacle aot-cache --ephemeral");
  }

  private static CommandDefinition kit() {
    return group(
        "kit",
        "Add a test kit to a project, or create a plugin or an example.",
        command(
                "go",
                "Copy the package binnacletest into a Go module, and add it to go.mod.",
                CommandSettings.NONE,
                GoKitCommand::run,
                GoKitCommand.PARAMETERS)
            .withExample("Add or upgrade the Go package", "binnacle kit go"),
        command(
                "java",
                "Copy the JUnit kit and the SPI into a Maven project, and add them to pom.xml.",
                CommandSettings.NONE,
                JavaKitCommand::run,
                JavaKitCommand.COPY_ONLY)
            .withExample("Add or upgrade the JUnit kit", "binnacle kit java"),
        command(
                "plugin",
                "Create a Maven project for a plugin, with a test.",
                CommandSettings.NONE,
                ProjectKitCommands::plugin,
                ProjectKitCommands.DIRECTORY)
            .withExample("Create the plugin costs", "binnacle kit plugin costs"),
        command(
                "example",
                "Copy an example into a new directory.",
                CommandSettings.NONE,
                ProjectKitCommands::example,
                ProjectKitCommands.EXAMPLE)
            .withExample("Copy a plugin that serves an API", "binnacle kit example backup-api"),
        command(
                "python",
                "Write the wheel of the pytest plugin, and print its path.",
                CommandSettings.NONE,
                PythonKitCommand::run,
                PythonKitCommand.OUT_DIR)
            .withExample("Write the wheel to ./wheels", "binnacle kit python --out-dir wheels"));
  }

  private static CommandDefinition config() {
    return group(
        "config",
        "Print or validate the configuration.",
        command(
                "print",
                "Print the effective configuration and the source of each value.",
                CommandSettings.ALL,
                ConfigCommands::print)
            .withExample(
                "Turn flags into a configuration file",
                "binnacle config print --secure-port 7443 --nodes 3 > binnacle.yaml"),
        command(
                "check",
                "Validate the configuration, including plugin sections, without starting a"
                    + " server.",
                CommandSettings.ALL,
                ConfigCommands::check)
            .withExample(
                "Validate a configuration file", "binnacle config check --config binnacle.yaml"));
  }
}
