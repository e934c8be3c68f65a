package io.binnacle.cli.command.cluster;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.TextTable;
import io.binnacle.json.Json;
import io.binnacle.process.ExitStatus;
import io.binnacle.process.logging.LogLevelHandler;
import io.binnacle.spi.SpiException;

/// Commands that show and change the log levels of a running server. Each prints the levels that
/// are in force afterwards.
public final class LogLevelCommands {
  public static final Parameter LEVEL =
      Parameter.positional("LEVEL", "Log level: error, warn, info, debug or trace.");
  public static final Parameter LOGGER =
      Parameter.flag(
          "--logger",
          "NAME",
          "Change only this logger or package. Use the name that appears in the log.");

  private LogLevelCommands() {}

  public static int list(CommandCall call) throws SpiException {
    try (ApiClient client = call.client()) {
      return print(client.get(LogLevelHandler.PATH), call);
    }
  }

  public static int set(CommandCall call) throws SpiException {
    String path = path(call.arguments());
    try (ApiClient client = call.client()) {
      String body = Json.text(new LogLevelHandler.LevelChange(call.arguments().get(LEVEL.name())));
      return print(client.send("PUT", path, "application/json", body), call);
    }
  }

  public static int reset(CommandCall call) throws SpiException {
    String path = path(call.arguments());
    try (ApiClient client = call.client()) {
      return print(client.delete(path), call);
    }
  }

  private static String path(Arguments arguments) throws SpiException {
    if (!arguments.isGiven(LOGGER.name())) {
      return LogLevelHandler.PATH;
    }
    String logger = arguments.get(LOGGER.name());
    // An unset variable of a shell must not change all levels.
    if (logger.isEmpty()) {
      throw SpiException.misconfigured(LOGGER.name() + ": the name is empty");
    }
    return LogLevelHandler.PATH + "/" + ApiClient.escaped(logger);
  }

  private static int print(ApiResponse response, CommandCall call) throws SpiException {
    LogLevelHandler.Levels levels = response.as(LogLevelHandler.Levels.class);
    TextTable table = new TextTable();
    table.add("*", levels.level());
    levels.loggers().forEach(table::add);
    table.print(call.out());
    return ExitStatus.CLEAN;
  }
}
