package io.binnacle.cli.command.plugin;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Confirmation;
import io.binnacle.cli.command.PollInterval;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.manifests.plugin.PluginRecord;
import io.binnacle.process.ExitStatus;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import java.time.Duration;

/// Lets the servers apply a plugin's objects after a downgrade of its jar, or after `uninstall`.
public final class ReinstallPluginCommand {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final PollInterval POLL_INTERVAL = new PollInterval(Duration.ofMillis(200));

  private ReinstallPluginCommand() {}

  public static int run(CommandCall call) throws SpiException {
    String plugin = call.arguments().get(DescribePluginCommand.NAME.name());
    try (ApiClient client = call.client()) {
      StoredPluginRecord stored = new StoredPluginRecord(client, plugin);
      PluginRecord before = stored.read();
      if (!before.objects().isEmpty() && !call.arguments().isTrue(Confirmation.YES.name())) {
        call.print(
            "The cluster has the objects of version "
                + before.version()
                + ". If the servers have a lower version, its CRDs drop the fields that they lack from each custom resource that is written.");
        Confirmation.ask("Apply the objects of the servers' version?");
      }
      stored.update(PluginRecord::forReinstallation);
      Deadline deadline = Deadline.after(TIMEOUT);
      PluginRecord record = stored.read();
      while (!record.applied()) {
        if (deadline.passed()) {
          throw CommandErrors.failure(
              "the objects are not applied yet; that happens when every server has the same jar. Run `binnacle doctor` for the cause");
        }
        POLL_INTERVAL.await();
        record = stored.read();
      }
      call.print("the cluster has the objects of version " + record.version());
      return ExitStatus.CLEAN;
    }
  }
}
