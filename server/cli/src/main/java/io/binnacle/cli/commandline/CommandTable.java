package io.binnacle.cli.commandline;

import static io.binnacle.cli.commandline.CommandDefinition.command;
import static io.binnacle.cli.commandline.CommandDefinition.group;

import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.cluster.FormatFlag;
import io.binnacle.cli.command.cluster.JoinTokenCommand;
import io.binnacle.cli.command.cluster.LogLevelCommands;
import io.binnacle.cli.command.cluster.MemberCommands;
import io.binnacle.cli.command.cluster.ReencryptCommand;
import io.binnacle.cli.command.cluster.RotateCommands;
import io.binnacle.cli.command.cluster.StatusCommand;
import io.binnacle.cli.command.credentials.AddNodesCommand;
import io.binnacle.cli.command.credentials.CertsCommands;
import io.binnacle.cli.command.credentials.CreateKubeconfigCommand;
import io.binnacle.cli.command.credentials.CreateTokenCommand;
import io.binnacle.cli.command.credentials.EtcdClientCertificateCommand;
import io.binnacle.cli.command.credentials.KubeconfigCommand;
import io.binnacle.cli.command.data.BackupCommand;
import io.binnacle.cli.command.data.BackupKeyFlag;
import io.binnacle.cli.command.data.ExportCommand;
import io.binnacle.cli.command.data.ImportCommand;
import io.binnacle.cli.command.data.MigrateCommand;
import io.binnacle.cli.command.data.RecoverCommand;
import io.binnacle.cli.command.data.RestoreCommand;
import io.binnacle.cli.command.data.VerifyCommand;
import io.binnacle.cli.command.server.ConfigCommands;
import io.binnacle.cli.command.server.DevCommand;
import io.binnacle.cli.command.server.PluginsCommand;
import io.binnacle.cli.command.server.ServerCommand;
import io.binnacle.cli.command.server.ServerStarter;
import io.binnacle.cli.envtest.assets.EnvtestAssetsCommand;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine;

/// All commands with their parameters and their help, in the order in which the help lists them.
final class CommandTable {
  private CommandTable() {}

  /// @param starter starts the server
  /// @param completeParser returns a parser in which all commands have all their flags
  static CommandDefinition root(ServerStarter starter, Supplier<CommandLine> completeParser) {
    List<CommandDefinition> all = new ArrayList<>(servers(starter));
    all.addAll(credentials());
    all.addAll(tools());
    all.addAll(backups());
    all.addAll(maintenance());
    all.add(member());
    all.addAll(moves());
    all.add(logLevel());
    all.add(config());
    all.add(
        CommandDefinition.withoutSettings(
            "version",
            "Print the version.",
            (_, _, environment) -> VersionCommand.run(environment)));
    all.add(certs());
    all.add(
        command(
            "completion",
            "Print the script with which a shell completes commands and flags.",
            CommandSettings.NONE,
            new CompletionCommand(completeParser),
            CompletionCommand.SHELL));
    return group("binnacle", "The Kubernetes control plane in one Java jar.", List.copyOf(all));
  }

  private static List<CommandDefinition> servers(ServerStarter starter) {
    return List.of(
        command(
            "dev",
            "Run one node with everything on (the command when none is given).",
            CommandSettings.SINGLE_SERVER,
            new DevCommand(starter)),
        command(
            "server",
            "Run one node of a cluster.",
            CommandSettings.CLUSTER_NODE,
            new ServerCommand(starter)));
  }

  private static List<CommandDefinition> credentials() {
    return List.of(
        command(
                "kubeconfig",
                "Print the admin kubeconfig of the data directory, or create one for a person.",
                CommandSettings.FILES,
                (configuration, _, environment) ->
                    KubeconfigCommand.run(configuration, environment))
            .withSubcommands(
                command(
                    "create",
                    "Make a kubeconfig for a person, with a client certificate.",
                    CommandSettings.FILES,
                    new CreateKubeconfigCommand(Clock.systemUTC()),
                    CreateKubeconfigCommand.PARAMETERS),
                command(
                    "add-nodes",
                    "Add a context for each node of the cluster to a kubeconfig.",
                    CommandSettings.CLIENT,
                    AddNodesCommand::run,
                    AddNodesCommand.FILE)),
        group(
            "token",
            "Make tokens for people and service accounts.",
            List.of(
                command(
                    "create",
                    "Make a token for a service account, or a static one for a person.",
                    CommandSettings.TOKENS,
                    new CreateTokenCommand(new SecureRandom()),
                    CreateTokenCommand.PARAMETERS))));
  }

  private static List<CommandDefinition> tools() {
    return List.of(
        command(
            "plugins",
            "List the plugins, what they offer and what is active.",
            CommandSettings.PLUGINS,
            (configuration, _, environment) -> PluginsCommand.run(configuration, environment)),
        command(
            "envtest-assets",
            "Write the folder with which controller-runtime's envtest starts Binnacle.",
            CommandSettings.NONE,
            EnvtestAssetsCommand::run,
            EnvtestAssetsCommand.FOLDER));
  }

  private static List<CommandDefinition> backups() {
    return List.of(
        command(
            "backup",
            "Write a backup of a running server's store.",
            CommandSettings.CLIENT,
            BackupCommand::run,
            Parameter.positional(BackupCommand.FILE, "the backup; - for standard output"),
            BackupKeyFlag.PARAMETER),
        command(
            "restore",
            "Fill an empty data directory from a backup.",
            CommandSettings.OFFLINE_STORE,
            RestoreCommand::run,
            Parameter.positional(BackupCommand.FILE, "the backup"),
            RestoreCommand.BUMP_PARAMETER,
            BackupKeyFlag.PARAMETER),
        command(
            "verify",
            "Verify a backup, or a data directory that is not in use.",
            CommandSettings.OFFLINE_STORE,
            VerifyCommand::run,
            Parameter.positional(VerifyCommand.SUBJECT, "a backup or a data directory"),
            BackupKeyFlag.PARAMETER));
  }

  private static List<CommandDefinition> maintenance() {
    return List.of(
        command(
            "status",
            "Show a running server's node, store and members.",
            CommandSettings.CLIENT,
            StatusCommand::status,
            FormatFlag.PARAMETER),
        command(
            "defragment",
            "Give space that a running server's store no longer uses back to the disk.",
            CommandSettings.CLIENT,
            (configuration, _, environment) ->
                StatusCommand.defragment(configuration, environment)),
        group(
            "secrets",
            "Encrypt what is stored.",
            List.of(
                command(
                    "reencrypt",
                    "Encrypt all stored objects with the current key; remove earlier values from all files.",
                    CommandSettings.CLIENT,
                    (configuration, _, environment) ->
                        ReencryptCommand.run(configuration, environment)))));
  }

  private static CommandDefinition member() {
    return group(
        "member",
        "Show or change the members of a replicated store.",
        List.of(
            command(
                "list",
                "Print one line per member: name, role, address, applied index, lag, version.",
                CommandSettings.CLIENT,
                MemberCommands::list,
                FormatFlag.PARAMETER),
            command(
                "promote",
                "Make a learner that has caught up a voter.",
                CommandSettings.CLIENT,
                MemberCommands::promote,
                MemberCommands.NAME),
            command(
                "remove",
                "Remove a member permanently.",
                CommandSettings.CLIENT,
                MemberCommands::remove,
                MemberCommands.NAME),
            command(
                "move-leader",
                "Make a voter the leader.",
                CommandSettings.CLIENT,
                MemberCommands::moveLeader,
                MemberCommands.NAME),
            command(
                "token",
                "Make a token for a node that joins; print it with the hash of the cluster's CA.",
                CommandSettings.CLIENT,
                new JoinTokenCommand(Clock.systemUTC(), new SecureRandom()),
                JoinTokenCommand.TTL)));
  }

  /// Commands that move data to another store or cluster, or between this one and etcd.
  private static List<CommandDefinition> moves() {
    return List.of(
        command(
            "migrate",
            "Move the data of a stopped node into another store.",
            CommandSettings.STOPPED_STORE,
            MigrateCommand::run,
            MigrateCommand.TO),
        command(
            "recover",
            "Make a new cluster of a stopped member whose quorum is lost for good.",
            CommandSettings.STOPPED_STORE,
            RecoverCommand::run,
            RecoverCommand.PARAMETERS),
        command(
            "import",
            "Fill an empty data directory from a snapshot of etcd.",
            CommandSettings.IMPORT,
            new ImportCommand(Clock.systemUTC(), new SecureRandom()),
            ImportCommand.PARAMETERS),
        command(
            "export",
            "Write a snapshot for etcd, of a running server or of a backup.",
            CommandSettings.CLIENT,
            ExportCommand::run,
            Parameter.positional(BackupCommand.FILE, "the snapshot"),
            ExportCommand.BACKUP,
            BackupKeyFlag.PARAMETER));
  }

  private static CommandDefinition logLevel() {
    return group(
        "log-level",
        "Show or change what a running server logs.",
        List.of(
            command(
                "list",
                "Print the general level, and the loggers that have another.",
                CommandSettings.CLIENT,
                (configuration, _, environment) ->
                    LogLevelCommands.list(configuration, environment)),
            command(
                "set",
                "Set the general level, or that of a logger, until the server ends.",
                CommandSettings.CLIENT,
                LogLevelCommands::set,
                LogLevelCommands.LEVEL,
                LogLevelCommands.LOGGER),
            command(
                "reset",
                "Go back to the levels of the start, or give a logger the general level.",
                CommandSettings.CLIENT,
                LogLevelCommands::reset,
                LogLevelCommands.LOGGER)));
  }

  private static CommandDefinition config() {
    return group(
        "config",
        "Show or check the configuration.",
        List.of(
            command(
                "print",
                "Show the effective configuration and where each value comes from.",
                CommandSettings.ALL,
                (configuration, _, environment) ->
                    ConfigCommands.print(configuration, environment)),
            command(
                "check",
                "Check the configuration, plugins' sections included.",
                CommandSettings.ALL,
                (configuration, _, environment) ->
                    ConfigCommands.check(configuration, environment))));
  }

  private static CommandDefinition certs() {
    return group(
        "certs",
        "Show, renew or make certificates; rotate the CAs.",
        List.of(
            command(
                "list",
                "Print one line per certificate: name, subject, expiry, days left.",
                CommandSettings.FILES,
                (configuration, _, environment) ->
                    CertsCommands.list(configuration, environment, Clock.systemUTC())),
            command(
                "renew",
                "Renew all certificates but those of the CAs; a running server reloads them.",
                CommandSettings.FILES,
                (configuration, _, environment) ->
                    CertsCommands.renew(configuration, environment, Clock.systemUTC())),
            command(
                "etcd-client",
                "Make a certificate and a key for a client of the etcd endpoint.",
                CommandSettings.FILES,
                new EtcdClientCertificateCommand(Clock.systemUTC()),
                EtcdClientCertificateCommand.PARAMETERS),
            rotate()));
  }

  private static CommandDefinition rotate() {
    return group(
        "rotate",
        "Replace the CAs of a running cluster, in phases.",
        List.of(
            command(
                "start",
                "Make new CAs, which all nodes trust beside the old ones.",
                CommandSettings.CLIENT,
                (configuration, _, environment) ->
                    RotateCommands.start(configuration, environment)),
            command(
                "switch",
                "Issue all certificates by the new CAs; those of the old ones stay valid.",
                CommandSettings.CLIENT,
                (configuration, _, environment) ->
                    RotateCommands.switchOver(configuration, environment)),
            command(
                "finish",
                "Drop the old CAs; their certificates are refused from then on.",
                CommandSettings.CLIENT,
                RotateCommands::finish,
                RotateCommands.UNUSED_FOR),
            command(
                "cancel",
                "Drop the new CAs, before the switch.",
                CommandSettings.CLIENT,
                (configuration, _, environment) ->
                    RotateCommands.cancel(configuration, environment)),
            command(
                "status",
                "Show the phase, the nodes that are in it, and clients of the old CA.",
                CommandSettings.CLIENT,
                (configuration, _, environment) ->
                    RotateCommands.status(configuration, environment))));
  }
}
