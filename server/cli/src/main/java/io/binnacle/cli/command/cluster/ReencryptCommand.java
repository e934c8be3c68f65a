package io.binnacle.cli.command.cluster;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.command.TargetServer;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.ExitStatus;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.settings.Configuration;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Has a server encrypt all stored objects again, and all servers forget the earlier values.
public final class ReencryptCommand {
  private static final String PATH = "/binnacle/reencrypt";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final Duration PURGE_TIMEOUT = Duration.ofMinutes(5);

  private ReencryptCommand() {}

  public static int run(Configuration configuration, CommandEnvironment environment)
      throws SpiException {
    try (ApiClient client = TargetServer.client(configuration, environment)) {
      requireComparisonOfKeys(client.get("/binnacle/status").object());
      long rewritten = 0;
      Optional<Long> purge = Optional.empty();
      while (purge.isEmpty()) {
        ObjectValue pass = client.post(PATH, ObjectValue.empty()).object();
        rewritten += pass.integer("rewritten").orElse(0L);
        purge = pass.integer("purge");
      }
      environment.out().println("re-encrypted: " + rewritten + " objects");
      environment.out().flush();
      awaitPurge(client, purge.get());
      environment.out().println("removed their earlier values from the files of all servers");
      return ExitStatus.CLEAN;
    }
  }

  /// A server of release 0.2.0 reports success without checking the keys of the other servers.
  private static void requireComparisonOfKeys(ObjectValue status) throws StartException {
    boolean isAlone = status.items("members").size() <= 1 && status.items("servers").size() <= 1;
    if (!isAlone && !status.has("encryptionKeys")) {
      throw new StartException(
          ErrorKind.UNAVAILABLE,
          "server "
              + status.text("node").orElse("")
              + " runs release "
              + status.text("version").orElse("")
              + ", which cannot check that all servers encrypt with the same key; upgrade all"
              + " servers first");
    }
  }

  private static void awaitPurge(ApiClient client, long purge) throws SpiException {
    long end = System.nanoTime() + PURGE_TIMEOUT.toNanos();
    while (true) {
      ObjectValue progress = client.get(PATH + "/" + purge).object();
      List<String> waitingFor = servers(progress, "waitingFor");
      if (waitingFor.isEmpty()) {
        requireCertainty(servers(progress, "uncertain"));
        return;
      }
      if (System.nanoTime() - end >= 0) {
        throw new StartException(
            ErrorKind.UNAVAILABLE,
            "the files of these servers still have the earlier values: "
                + String.join(", ", waitingFor)
                + "; each server removes them once it is running and no member is lagging");
      }
      try {
        Thread.sleep(POLL_INTERVAL);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new StartException(ErrorKind.UNAVAILABLE, "interrupted");
      }
    }
  }

  private static void requireCertainty(List<String> uncertain) throws SpiException {
    if (!uncertain.isEmpty()) {
      throw new StartException(
          ErrorKind.UNAVAILABLE,
          "the files of these servers may still have the earlier values: "
              + String.join(", ", uncertain)
              + "; their store was compacted and defragmented, but does not implement"
              + " purgeHistory");
    }
  }

  private static List<String> servers(ObjectValue progress, String field) {
    return progress.items(field).stream()
        .map(name -> name instanceof TextValue(String text) ? text : "")
        .toList();
  }
}
