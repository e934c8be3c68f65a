package io.binnacle.cli.command.data;

import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.datadirectory.StoppedStore;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.ExitStatus;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.server.PluginFolder;
import io.binnacle.spi.SpiException;

/// Raises the revision of a database that has gone back in time.
public final class BumpRevisionCommand {
  private BumpRevisionCommand() {}

  public static int run(
      Configuration configuration, Arguments arguments, CommandEnvironment environment)
      throws SpiException {
    long bump = RestoreCommand.bumpAfterLostWrites(arguments);
    try (PluginRegistry plugins = PluginFolder.load(configuration, environment);
        StoppedStore store = StoppedStore.open(configuration, plugins)) {
      long revision = store.bumpRevision(bump);
      environment
          .out()
          .printf(
              "The revision is now %s, so that all clients list again. Start the servers.%n",
              revision);
    }
    return ExitStatus.CLEAN;
  }
}
