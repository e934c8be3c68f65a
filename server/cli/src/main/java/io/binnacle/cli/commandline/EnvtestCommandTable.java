package io.binnacle.cli.commandline;

import static io.binnacle.cli.commandline.CommandDefinition.command;

import io.binnacle.cli.envtest.assets.EnvtestAssetsCommand;
import java.util.List;

/// The commands for the tests of Go operators.
final class EnvtestCommandTable {
  private EnvtestCommandTable() {}

  static List<CommandDefinition> commands() {
    return List.of(
        command(
                "envtest-assets",
                "Create a KUBEBUILDER_ASSETS directory that makes envtest run Binnacle.",
                CommandSettings.NONE,
                EnvtestAssetsCommand::run,
                EnvtestAssetsCommand.FOLDER)
            .withExample("Write the assets to bin/envtest", "binnacle envtest-assets bin/envtest"));
  }
}
