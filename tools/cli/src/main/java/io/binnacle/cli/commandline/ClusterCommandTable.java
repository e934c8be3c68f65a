package io.binnacle.cli.commandline;

import static io.binnacle.cli.command.Command.printingTarget;
import static io.binnacle.cli.commandline.CommandDefinition.command;
import static io.binnacle.cli.commandline.CommandDefinition.group;

import io.binnacle.cli.command.cluster.DoctorCommand;
import io.binnacle.cli.command.cluster.FormatFlag;
import io.binnacle.cli.command.cluster.JoinTokenCommand;
import io.binnacle.cli.command.cluster.LogLevelCommands;
import io.binnacle.cli.command.cluster.MemberCommands;
import io.binnacle.cli.command.cluster.NodeTokenCommand;
import io.binnacle.cli.command.cluster.ReencryptCommand;
import io.binnacle.cli.command.cluster.ScrubCommand;
import io.binnacle.cli.command.cluster.StatusCommand;
import java.util.List;

/// The commands that inspect and maintain a running cluster.
final class ClusterCommandTable {
  private ClusterCommandTable() {}

  static List<CommandDefinition> maintenance() {
    return List.of(
        command(
                "status",
                "Show the status of a running server, its store and the cluster members.",
                CommandSettings.CLIENT,
                StatusCommand::status,
                FormatFlag.PARAMETER)
            .withExample("Show the status of the local server", "binnacle status")
            .withExample(
                "Get the status of a remote server as JSON",
                "binnacle status --kubeconfig admin.kubeconfig -o json"),
        command(
                "doctor",
                "Check a cluster or a stopped data directory for problems. Prints how to fix each"
                    + " one. The exit code is 3 for warnings and 4 for critical problems.",
                CommandSettings.DOCTOR,
                DoctorCommand::run,
                DoctorCommand.PARAMETERS)
            .withExample("Check the local server and its cluster", "binnacle doctor")
            .withExample("Print why a rollout has failed", "binnacle doctor --workloads -n shop"),
        command(
                "defragment",
                "Release unused disk space in a running server's store.",
                CommandSettings.CLIENT,
                printingTarget(StatusCommand::defragment))
            .withExample("Defragment the local server", "binnacle defragment"),
        command(
                "scrub",
                "Check the files of a running server's store for damage. Prints each damaged file,"
                    + " and the server starts to repair it. The exit code is 1 if a file is damaged.",
                CommandSettings.CLIENT,
                printingTarget(ScrubCommand::run))
            .withExample("Check the files of the local server", "binnacle scrub"),
        group(
            "secrets",
            "Manage encryption at rest.",
            command(
                    "reencrypt",
                    "Re-encrypt all stored objects with the current key. Also removes their"
                        + " earlier values from the stores of all servers.",
                    CommandSettings.CLIENT,
                    printingTarget(ReencryptCommand::run))
                .withExample("Re-encrypt after a key rotation", "binnacle secrets reencrypt")));
  }

  static CommandDefinition member() {
    return group(
        "member",
        "List, add and remove cluster members.",
        command(
                "list",
                "List the cluster members. Prints each member's name, role, address, applied"
                    + " index, lag and version. The lag is \"unreachable\" if the member does"
                    + " not respond.",
                CommandSettings.CLIENT,
                MemberCommands::list,
                FormatFlag.PARAMETER)
            .withExample("List the members", "binnacle member list")
            .withExample("List the members as JSON", "binnacle member list -o json"),
        command(
                "promote",
                "Promote a learner to a voter. The learner must have caught up with the leader.",
                CommandSettings.CLIENT,
                printingTarget(MemberCommands::promote),
                MemberCommands.NAME)
            .withExample("Promote member d", "binnacle member promote d"),
        command(
                "remove",
                "Remove a member permanently.",
                CommandSettings.CLIENT,
                printingTarget(MemberCommands::remove),
                MemberCommands.NAME)
            .withExample("Remove member c", "binnacle member remove c"),
        command(
                "move-leader",
                "Transfer leadership to another voter.",
                CommandSettings.CLIENT,
                printingTarget(MemberCommands::moveLeader),
                MemberCommands.NAME)
            .withExample("Make member b the leader", "binnacle member move-leader b"),
        command(
                "token",
                "Create a join token for a new member. Prints the token and the hash of the"
                    + " cluster CA on one line: TOKEN sha256:HASH.",
                CommandSettings.CLIENT,
                printingTarget(JoinTokenCommand::run),
                JoinTokenCommand.TTL)
            .withExample("Create a token that is valid for an hour", "binnacle member token")
            .withExample(
                "Create a token that is valid for ten minutes", "binnacle member token --ttl 10m"));
  }

  static CommandDefinition node() {
    return group(
        "node",
        "Add real nodes to the cluster.",
        command(
                "token",
                "Create a bootstrap token and print the kubeadm join command. The server must"
                    + " run with --real-nodes.",
                CommandSettings.CLIENT,
                printingTarget(NodeTokenCommand::run),
                NodeTokenCommand.TTL,
                NodeTokenCommand.TRUST_CA_HASH)
            .withExample("Print a join command that is valid for a day", "binnacle node token")
            .withExample(
                "Print one that is valid for ten minutes", "binnacle node token --ttl 10m"));
  }

  static CommandDefinition logLevel() {
    return group(
        "log-level",
        "Show or change the log levels of a running server.",
        command(
                "list",
                "Show the default log level and the loggers that override it.",
                CommandSettings.CLIENT,
                LogLevelCommands::list)
            .withExample("Show the log levels", "binnacle log-level list"),
        command(
                "set",
                "Set the default log level, or one logger's level, until the server stops.",
                CommandSettings.CLIENT,
                printingTarget(LogLevelCommands::set),
                LogLevelCommands.LEVEL,
                LogLevelCommands.LOGGER)
            .withExample("Enable debug logging", "binnacle log-level set debug")
            .withExample(
                "Enable debug logging for Raft only", "binnacle log-level set debug --logger raft"),
        command(
                "reset",
                "Restore the startup log levels, or reset one logger to the default level.",
                CommandSettings.CLIENT,
                printingTarget(LogLevelCommands::reset),
                LogLevelCommands.LOGGER)
            .withExample("Restore all levels", "binnacle log-level reset")
            .withExample("Reset one logger", "binnacle log-level reset --logger raft"));
  }
}
