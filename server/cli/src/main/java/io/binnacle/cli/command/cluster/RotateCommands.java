package io.binnacle.cli.command.cluster;

import io.binnacle.apimachinery.time.ConfigDuration;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.TargetServer;
import io.binnacle.cli.command.TextTable;
import io.binnacle.cluster.rotation.RotationHandler;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.ExitStatus;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.settings.Configuration;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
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

  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final int NOT_FOUND = 404;

  private RotateCommands() {}

  public static int start(Configuration configuration, CommandEnvironment environment)
      throws SpiException {
    return order(
        "/start",
        "all servers trust the old and the new CAs; next: binnacle certs rotate switch",
        configuration,
        environment);
  }

  public static int switchOver(Configuration configuration, CommandEnvironment environment)
      throws SpiException {
    return order(
        "/switch",
        "all servers use the new CAs; give clients new certificates and ca.crt, then:"
            + " binnacle certs rotate finish",
        configuration,
        environment);
  }

  public static int finish(
      Configuration configuration, Arguments arguments, CommandEnvironment environment)
      throws SpiException {
    String text = arguments.get(UNUSED_FOR.name());
    Duration unusedFor =
        ConfigDuration.parse(text)
            .filter(duration -> !duration.isNegative())
            .orElseThrow(
                () ->
                    new ConfigurationException(
                        UNUSED_FOR.name(), "\"" + text + "\" is not a duration such as 10m"));
    return order(
        "/finish?" + RotationHandler.UNUSED_FOR + "=" + unusedFor,
        "all servers have removed the old CAs",
        configuration,
        environment);
  }

  public static int cancel(Configuration configuration, CommandEnvironment environment)
      throws SpiException {
    return order("/cancel", "all servers have removed the new CAs", configuration, environment);
  }

  public static int status(Configuration configuration, CommandEnvironment environment)
      throws SpiException {
    try (ApiClient client = TargetServer.client(configuration, environment)) {
      print(rotation(client.get(RotationHandler.PATH)), environment.out());
      return ExitStatus.CLEAN;
    }
  }

  private static int order(
      String path, String success, Configuration configuration, CommandEnvironment environment)
      throws SpiException {
    try (ApiClient client = TargetServer.client(configuration, environment)) {
      ObjectValue ordered = rotation(client.post(RotationHandler.PATH + path, ObjectValue.empty()));
      requireAllReady(awaitServers(client, ordered));
      environment.out().println(success);
      environment.out().flush();
      return ExitStatus.CLEAN;
    }
  }

  private static ObjectValue rotation(ApiResponse response) throws SpiException {
    if (response.status() == NOT_FOUND) {
      throw new StartException(
          ErrorKind.UNAVAILABLE, "the server's release cannot rotate CAs; upgrade it first");
    }
    return response.object();
  }

  /// Waits for the servers that run and have not answered yet.
  private static ObjectValue awaitServers(ApiClient client, ObjectValue ordered)
      throws SpiException {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    ObjectValue rotation = ordered;
    while (servers(rotation).stream().anyMatch(server -> server.flag("pending"))
        && System.nanoTime() - end < 0) {
      try {
        Thread.sleep(POLL_INTERVAL);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new StartException(ErrorKind.UNAVAILABLE, "interrupted");
      }
      rotation = rotation(client.get(RotationHandler.PATH));
      if (!phase(rotation).equals(phase(ordered))) {
        throw new StartException(
            ErrorKind.UNAVAILABLE, "another command changed the phase to " + phase(rotation));
      }
    }
    return rotation;
  }

  private static void requireAllReady(ObjectValue rotation) throws StartException {
    String unready =
        servers(rotation).stream()
            .filter(server -> !server.flag("ready"))
            .map(
                server ->
                    server.text("name").orElse("") + " (" + server.text("reason").orElse("") + ")")
            .collect(Collectors.joining(", "));
    if (!unready.isEmpty()) {
      throw new StartException(
          ErrorKind.UNAVAILABLE,
          "the rotation is "
              + phase(rotation)
              + ", but not yet on these servers: "
              + unready
              + "; they will catch up automatically");
    }
  }

  private static void print(ObjectValue rotation, PrintStream out) {
    if (!rotation.has("nodes")) {
      out.println("no rotation is in progress");
      out.flush();
      return;
    }
    TextTable summary = new TextTable();
    summary.add("phase:", phase(rotation) + " at " + rotation.text("since").orElse(""));
    summary.add("old ca:", rotation.text("oldAuthority").orElse(""));
    summary.add("new ca:", rotation.text("newAuthority").orElse(""));
    summary.print(out);
    TextTable table = new TextTable();
    for (ObjectValue server : servers(rotation)) {
      String name = server.text("name").orElse("");
      table.add(name, server.text("reason").map(why -> "not ready: " + why).orElse("ready"));
      ObjectValue clients = server.object("oldClients").orElse(ObjectValue.empty());
      for (String subject : clients.names()) {
        table.add(
            "", "old certificate of " + subject + " seen at " + clients.text(subject).orElse(""));
      }
    }
    table.print(out);
  }

  private static String phase(ObjectValue rotation) {
    return rotation.text("phase").orElse("");
  }

  private static List<ObjectValue> servers(ObjectValue rotation) {
    return rotation.items("nodes").stream()
        .map(server -> server instanceof ObjectValue object ? object : ObjectValue.empty())
        .toList();
  }
}
