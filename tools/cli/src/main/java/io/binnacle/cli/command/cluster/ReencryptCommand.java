package io.binnacle.cli.command.cluster;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.PollInterval;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cluster.maintenance.HistoryPurge;
import io.binnacle.cluster.maintenance.ReencryptionHandler;
import io.binnacle.process.ExitStatus;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Has a server encrypt all stored objects again, and all servers forget the earlier values.
public final class ReencryptCommand {
  private static final Duration PURGE_TIMEOUT = Duration.ofMinutes(5);
  private static final PollInterval POLL_INTERVAL = new PollInterval(Duration.ofMillis(500));

  private ReencryptCommand() {}

  public static int run(CommandCall call) throws SpiException {
    try (ApiClient client = call.client()) {
      long rewritten = 0;
      Optional<Long> purge = Optional.empty();
      while (purge.isEmpty()) {
        ReencryptionHandler.PassResult pass =
            client.post(ReencryptionHandler.PATH).as(ReencryptionHandler.PassResult.class);
        rewritten += pass.rewritten();
        purge = pass.purge();
      }
      call.print("re-encrypted: " + rewritten + " objects");
      awaitPurge(client, purge.get());
      call.print("removed their earlier values from the stores of all servers");
      return ExitStatus.CLEAN;
    }
  }

  private static void awaitPurge(ApiClient client, long purge) throws SpiException {
    Deadline deadline = Deadline.after(PURGE_TIMEOUT);
    while (true) {
      HistoryPurge.Progress progress =
          client.get(ReencryptionHandler.PATH + "/" + purge).as(HistoryPurge.Progress.class);
      if (progress.waitingFor().isEmpty()) {
        requireCertainty(progress.uncertain());
        return;
      }
      if (deadline.passed()) {
        throw CommandErrors.failure(
            "the files of these servers still have the earlier values: "
                + String.join(", ", progress.waitingFor())
                + "; each server removes them once it is running and no member is lagging");
      }
      POLL_INTERVAL.await();
    }
  }

  private static void requireCertainty(List<String> uncertain) throws SpiException {
    if (!uncertain.isEmpty()) {
      throw CommandErrors.failure(
          "the files of these servers may still have the earlier values: "
              + String.join(", ", uncertain)
              + "; if their data directory has a previous-N directory, delete it and run this command"
              + " again. Otherwise, their store was compacted and defragmented, but cannot"
              + " erase old values from its files");
    }
  }
}
