package io.binnacle.cli.commandline;

import static io.binnacle.cli.commandline.CommandDefinition.group;

import io.binnacle.cli.command.Command;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.cluster.FormatFlag;
import io.binnacle.cli.localcluster.ClusterCommand;
import io.binnacle.cli.localcluster.CreateSettings;
import io.binnacle.cli.localcluster.InspectionCommands;
import io.binnacle.cli.localcluster.LifecycleCommands;
import io.binnacle.cli.localcluster.SnapshotCommands;
import io.binnacle.cli.localcluster.TerminalSession;
import io.binnacle.settings.Setting;
import java.time.Clock;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The commands for named clusters that run in the background.
final class LocalClusterCommandTable {
  private static final CommandSettings CREATE =
      new CommandSettings(
          Setting.values().stream()
              .filter(
                  setting -> CreateSettings.isPassedOn(setting) && setting != Setting.SECURE_PORT)
              .collect(Collectors.toSet()));

  private LocalClusterCommandTable() {}

  static CommandDefinition cluster() {
    return group(
        "cluster",
        "Create and manage named local clusters that run in the background.",
        CommandDefinition.command(
                "create",
                "Create and start a cluster, and add its context to your kubeconfig. The"
                    + " cluster keeps its server flags and its port.",
                CREATE,
                ClusterCommand.of(LifecycleCommands::create),
                ClusterCommand.NAME,
                LifecycleCommands.KUBECONFIG,
                LifecycleCommands.SECURE_PORT)
            .withExample("Create the cluster \"default\"", "binnacle cluster create")
            .withExample(
                "Create another one with three nodes",
                "binnacle cluster create --name staging --nodes 3"),
        CommandDefinition.command(
                "list",
                "List the clusters.",
                CommandSettings.NONE,
                ClusterCommand.of(InspectionCommands::list),
                FormatFlag.PARAMETER)
            .withExample("List the clusters", "binnacle cluster list"),
        command("stop", "Stop a cluster and keep its data.", LifecycleCommands::stop)
            .withExample("Stop a cluster", "binnacle cluster stop --name staging"),
        command("start", "Start a stopped cluster.", LifecycleCommands::start)
            .withExample("Start a cluster", "binnacle cluster start --name staging"),
        command(
                "delete",
                "Delete a cluster with its data, snapshots and kubeconfig entries.",
                LifecycleCommands::delete,
                LifecycleCommands.ALL,
                LifecycleCommands.KUBECONFIG)
            .withExample("Delete a cluster", "binnacle cluster delete --name staging"),
        command(
                "scale",
                "Change the number of hollow nodes. Restarts a running server.",
                LifecycleCommands::scale,
                LifecycleCommands.NODES)
            .withExample("Scale to ten nodes", "binnacle cluster scale --nodes 10"),
        command(
                "logs",
                "Print the log of a cluster's server.",
                InspectionCommands::logs,
                InspectionCommands.FOLLOW)
            .withExample("Follow the log", "binnacle cluster logs --name staging --follow"),
        command("kubeconfig", "Print a kubeconfig for a cluster.", InspectionCommands::kubeconfig)
            .withExample(
                "Write a kubeconfig",
                "binnacle cluster kubeconfig --name staging > staging.kubeconfig"),
        snapshot());
  }

  private static CommandDefinition snapshot() {
    return group(
        "snapshot",
        "Save and restore the objects of a cluster.",
        command(
                "save",
                "Save a snapshot of a cluster.",
                request -> SnapshotCommands.save(request, Clock.systemUTC()),
                SnapshotCommands.SNAPSHOT)
            .withExample("Save a snapshot", "binnacle cluster snapshot save baseline"),
        command(
                "restore",
                "Replace all objects with those of a snapshot. Restarts a running server;"
                    + " kubeconfigs stay valid.",
                request -> SnapshotCommands.restore(request, Clock.systemUTC()),
                SnapshotCommands.SNAPSHOT)
            .withExample("Restore a snapshot", "binnacle cluster snapshot restore baseline"),
        command("list", "List the snapshots of a cluster.", SnapshotCommands::list)
            .withExample("List the snapshots", "binnacle cluster snapshot list --name staging"),
        command("delete", "Delete a snapshot.", SnapshotCommands::delete, SnapshotCommands.SNAPSHOT)
            .withExample("Delete a snapshot", "binnacle cluster snapshot delete baseline"));
  }

  /// Returns a command for the cluster that `--name` selects.
  private static CommandDefinition command(
      String name, String description, ClusterCommand action, Parameter... others) {
    return CommandDefinition.command(
        name,
        description,
        CommandSettings.NONE,
        ClusterCommand.of(action),
        Stream.concat(Stream.of(ClusterCommand.NAME), Stream.of(others)).toList());
  }

  /// Adds to the command `dev` what it needs as the server of a named cluster.
  static Command withNamedClusters(Command dev) {
    return call -> {
      TerminalSession.leaveIfRequested();
      return dev.run(call);
    };
  }
}
