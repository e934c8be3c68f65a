package io.binnacle.cli.commandline;

import static io.binnacle.cli.command.Command.printingTarget;
import static io.binnacle.cli.commandline.CommandDefinition.command;
import static io.binnacle.cli.commandline.CommandDefinition.group;

import io.binnacle.cli.command.cluster.FormatFlag;
import io.binnacle.cli.command.kubernetes.KubernetesVersionCommands;
import io.binnacle.cli.command.kubernetes.VersionChangeCommands;

/// The commands about Kubernetes versions and feature gates.
final class KubernetesCommandTable {
  private KubernetesCommandTable() {}

  static CommandDefinition kubernetes() {
    return group(
        "kubernetes",
        "List Kubernetes versions and gates; upgrade or roll back a cluster.",
        command(
                "versions",
                "List the Kubernetes versions that --kubernetes-version accepts.",
                CommandSettings.NONE,
                KubernetesVersionCommands::versions,
                FormatFlag.PARAMETER)
            .withExample("List the versions", "binnacle kubernetes versions"),
        command(
                "gates",
                "List the feature gates of a version, and which of them can be set. Shows"
                    + " the state that each has in a new cluster with the same flags.",
                CommandSettings.KUBERNETES,
                KubernetesVersionCommands::gates,
                FormatFlag.PARAMETER)
            .withExample(
                "List the gates of Kubernetes 1.37",
                "binnacle kubernetes gates --kubernetes-version 1.37"),
        command(
                "upgrade",
                "Raise the cluster's Kubernetes version by one minor release. Checks the servers,"
                    + " kubelets and stored objects first, and asks for confirmation. Each server"
                    + " serves the new version after its next restart.",
                CommandSettings.CLIENT,
                printingTarget(VersionChangeCommands::upgrade),
                VersionChangeCommands.PARAMETERS)
            .withExample(
                "Check an upgrade", "binnacle kubernetes upgrade 1.38 --dry-run --fail-on-warnings")
            .withExample(
                "Upgrade a named cluster", "binnacle kubernetes upgrade 1.38 --context demo"),
        command(
                "rollback",
                "Lower the cluster's Kubernetes version by one minor release. Lists what the older"
                    + " version would reject, drop or stop serving, and asks for confirmation."
                    + " Deletes nothing. Each server serves the older version after its next restart.",
                CommandSettings.CLIENT,
                printingTarget(VersionChangeCommands::rollback),
                VersionChangeCommands.PARAMETERS)
            .withExample("Check a rollback", "binnacle kubernetes rollback 1.37 --dry-run")
            .withExample("Roll back in a script", "binnacle kubernetes rollback 1.37 --yes"),
        command(
                "status",
                "Show the Kubernetes version of the cluster and of each server.",
                CommandSettings.CLIENT,
                VersionChangeCommands::status,
                FormatFlag.PARAMETER)
            .withExample("See which servers need a restart", "binnacle kubernetes status"));
  }
}
