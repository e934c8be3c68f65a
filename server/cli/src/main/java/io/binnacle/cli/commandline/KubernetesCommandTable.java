package io.binnacle.cli.commandline;

import static io.binnacle.cli.commandline.CommandDefinition.command;
import static io.binnacle.cli.commandline.CommandDefinition.group;

import io.binnacle.cli.command.cluster.FormatFlag;
import io.binnacle.cli.command.kubernetes.KubernetesVersionCommands;
import java.util.List;

/// The commands about Kubernetes versions and feature gates.
final class KubernetesCommandTable {
  private KubernetesCommandTable() {}

  static CommandDefinition kubernetes() {
    return group(
        "kubernetes",
        "List the Kubernetes versions and feature gates that Binnacle supports.",
        List.of(
            command(
                    "versions",
                    "List the Kubernetes versions that --kubernetes-version accepts.",
                    CommandSettings.NONE,
                    (_, arguments, environment) ->
                        KubernetesVersionCommands.versions(arguments, environment),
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
                    "binnacle kubernetes gates --kubernetes-version 1.37")));
  }
}
