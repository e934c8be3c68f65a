package io.binnacle.cli.command.dashboard;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.cli.client.ClientException;
import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.ExitStatus;
import io.binnacle.process.LauncherMonitor;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.io.PrintStream;
import java.security.SecureRandom;
import java.util.concurrent.CountDownLatch;

/// Serves the dashboard on loopback as the user of a kubeconfig, until the process is stopped.
public final class UiCommand {
  public static final Parameter PORT =
      Parameter.flag("--port", "PORT", "Port on 127.0.0.1. 0 selects a free port.", "0");

  private static final int MAX_PORT = 65_535;

  private UiCommand() {}

  public static int run(CommandCall call) throws SpiException {
    int port = port(call.arguments());
    try (ApiClient client = call.userClient()) {
      serve(client, port, call.environment(), call.out(), new CountDownLatch(1));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return ExitStatus.CLEAN;
  }

  /// Serves the dashboard of a client's server until a latch opens.
  ///
  /// @param urlOutput receives the URL to open
  public static void serve(
      ApiClient client,
      int port,
      CommandEnvironment environment,
      PrintStream urlOutput,
      CountDownLatch stopped)
      throws SpiException, InterruptedException {
    ApiResponse page = client.get(UiProxy.PAGE);
    if (!page.succeeded()) {
      throw new ClientException(
          "cannot open the dashboard of " + client.server() + ": " + page.message());
    }
    try (UiProxy proxy = UiProxy.start(client, port, new SecureRandom())) {
      environment.err().println("Serving the dashboard of " + client.server() + ".");
      environment.err().println("Open this URL, which works once. Press Ctrl-C to stop.");
      urlOutput.println(proxy.loginUrl());
      urlOutput.flush();
      LauncherMonitor.start();
      stopped.await();
    } catch (IOException e) {
      throw new ClientException(
          "cannot listen on port " + port + ": " + e.getMessage() + "; select another with --port",
          e);
    }
  }

  private static int port(Arguments arguments) throws ConfigurationException {
    String text = arguments.get(PORT.name());
    if (!text.matches("[0-9]{1,5}") || Integer.parseInt(text) > MAX_PORT) {
      throw new ConfigurationException(
          PORT.name(), "\"" + text + "\" is not a port from 0 to " + MAX_PORT);
    }
    return Integer.parseInt(text);
  }
}
