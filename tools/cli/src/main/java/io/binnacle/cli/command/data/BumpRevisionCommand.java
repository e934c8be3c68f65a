package io.binnacle.cli.command.data;

import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.datadirectory.StoppedStore;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.process.ExitStatus;
import io.binnacle.spi.SpiException;

/// Raises the revision of a database that has gone back in time.
public final class BumpRevisionCommand {
  /// More than the writes that a database can have lost. Failing would leave only the first step.
  private static final long WITHOUT_CLOCK = 1_000_000_000;

  private BumpRevisionCommand() {}

  public static int run(CommandCall call) throws SpiException {
    RevisionBump bump = RevisionBump.afterLostWrites(call);
    try (PluginRegistry plugins = call.loadPlugins();
        StoppedStore store = StoppedStore.open(call.configuration(), plugins)) {
      // Only the first step tells the highest revision that the store knows of.
      long revision = store.bumpRevision(bump.specified().orElse(RevisionBump.MIN_AFTER_LOSS));
      long behindClock = bump.clockRevision() - revision;
      if (bump.specified().isEmpty()) {
        revision = store.bumpRevision(behindClock > 0 ? behindClock : WITHOUT_CLOCK);
      }
      call.out()
          .printf(
              "The revision is now %s, so that all clients list again. Start the servers.%n",
              revision);
    }
    return ExitStatus.CLEAN;
  }
}
