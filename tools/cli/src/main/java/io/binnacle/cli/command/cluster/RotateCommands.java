package io.binnacle.cli.command.cluster;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.PollInterval;
import io.binnacle.cli.command.TextTable;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cluster.rotation.RotationHandler;
import io.binnacle.cluster.rotation.RotationStatus;
import io.binnacle.process.ExitStatus;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import java.io.PrintStream;
import java.time.Duration;
import java.util.stream.Collectors;

/// Commands that order the phases of a rotation of the cluster's CAs, and wait until all servers
/// are in them.
public final class RotateCommands {
  public static final Parameter UNUSED_FOR =
      Parameter.flag(
          "--unused-for",
          "DURATION",
          "Fail if a client used a certificate from the old CA within this period; 0s skips the"
              + " check.",
          RotationHandler.DEFAULT_UNUSED_FOR);

  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final PollInterval POLL_INTERVAL = new PollInterval(Duration.ofMillis(250));
  private static final int NOT_FOUND = 404;

  private RotateCommands() {}

  public static int start(CommandCall call) throws SpiException {
    return order(
        "/start",
        "all servers trust the old and the new CAs; next: binnacle certs rotate switch",
        call);
  }

  public static int switchOver(CommandCall call) throws SpiException {
    return order(
        "/switch",
        "all servers use the new CAs; give clients new certificates and ca.crt, then:"
            + " binnacle certs rotate finish",
        call);
  }

  public static int finish(CommandCall call) throws SpiException {
    Duration unusedFor =
        call.arguments().duration(UNUSED_FOR.name(), time -> !time.isNegative(), "10m");
    return order(
        "/finish?" + RotationHandler.UNUSED_FOR + "=" + unusedFor,
        "all servers have removed the old CAs",
        call);
  }

  public static int cancel(CommandCall call) throws SpiException {
    return order("/cancel", "all servers have removed the new CAs", call);
  }

  public static int status(CommandCall call) throws SpiException {
    try (ApiClient client = call.client()) {
      print(rotation(client.get(RotationHandler.PATH)), call.out());
      return ExitStatus.CLEAN;
    }
  }

  private static int order(String path, String success, CommandCall call) throws SpiException {
    try (ApiClient client = call.client()) {
      RotationStatus ordered = rotation(client.post(RotationHandler.PATH + path));
      requireAllReady(awaitServers(client, ordered));
      call.print(success);
      return ExitStatus.CLEAN;
    }
  }

  private static RotationStatus rotation(ApiResponse response) throws SpiException {
    if (response.status() == NOT_FOUND) {
      throw CommandErrors.failure("the server's release cannot rotate CAs; upgrade it first");
    }
    return response.as(RotationStatus.class);
  }

  /// Waits for the servers that run and have not answered yet.
  private static RotationStatus awaitServers(ApiClient client, RotationStatus ordered)
      throws SpiException {
    Deadline deadline = Deadline.after(TIMEOUT);
    RotationStatus rotation = ordered;
    while (rotation.servers().stream().anyMatch(RotationStatus.Server::pending)
        && !deadline.passed()) {
      POLL_INTERVAL.await();
      rotation = rotation(client.get(RotationHandler.PATH));
      if (!rotation.phase().equals(ordered.phase())) {
        throw CommandErrors.failure("another command changed the phase to " + rotation.phase());
      }
    }
    return rotation;
  }

  private static void requireAllReady(RotationStatus rotation) throws StartException {
    String unready =
        rotation.servers().stream()
            .filter(server -> !server.ready())
            .map(server -> server.name() + " (" + server.reason().orElse("") + ")")
            .collect(Collectors.joining(", "));
    if (!unready.isEmpty()) {
      throw CommandErrors.failure(
          "the rotation is "
              + rotation.phase()
              + ", but not yet on these servers: "
              + unready
              + "; they will catch up automatically");
    }
  }

  private static void print(RotationStatus rotation, PrintStream out) {
    if (rotation.servers().isEmpty()) {
      out.println("no rotation is in progress");
      out.flush();
      return;
    }
    TextTable summary = new TextTable();
    summary.add("phase:", rotation.phase() + " at " + rotation.since());
    summary.add("old ca:", rotation.oldAuthority());
    summary.add("new ca:", rotation.newAuthority());
    summary.print(out);
    TextTable table = new TextTable();
    for (RotationStatus.Server server : rotation.servers()) {
      table.add(server.name(), server.reason().map(why -> "not ready: " + why).orElse("ready"));
      server
          .oldClients()
          .forEach(
              (subject, seen) ->
                  table.add("", "old certificate of " + subject + " seen at " + seen));
    }
    table.print(out);
  }
}
