package io.binnacle.cli.commandline;

import static io.binnacle.cli.commandline.CommandDefinition.command;

import io.binnacle.cli.envtest.assets.EnvtestAssetsCommand;
import io.binnacle.cli.envtest.run.EnvtestCommand;
import java.util.List;

/// The commands for the tests of Go operators.
final class EnvtestCommandTable {
  private EnvtestCommandTable() {}

  static List<CommandDefinition> commands() {
    return List.of(
        command(
                "envtest",
                "Run Go tests with one process hosting all of their envtest control planes."
                    + " If --kubernetes-version is a comma-separated list or all, runs the command once for each version and prints a summary.",
                CommandSettings.KUBERNETES,
                EnvtestCommand::run,
                EnvtestCommand.COMMAND)
            .withExample("Run the tests of an operator", "binnacle envtest -- go test ./...")
            .withExample(
                "Run them on the oldest version and on that of the project",
                "binnacle envtest --kubernetes-version 1.34,go.mod -- go test ./..."),
        command(
                "envtest-assets",
                "Create a KUBEBUILDER_ASSETS directory that makes envtest run Binnacle.",
                CommandSettings.KUBERNETES,
                EnvtestAssetsCommand::run,
                EnvtestAssetsCommand.FOLDER)
            .withExample("Write the assets to bin/envtest", "binnacle envtest-assets bin/envtest"));
  }
}
