package io.binnacle.cli.command;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.server.PluginFolder;
import io.binnacle.spi.SpiException;
import java.io.PrintStream;
import java.time.Clock;
import java.util.random.RandomGenerator;

/// One run of a [Command].
///
/// @param arguments the values of the command's own parameters
/// @param random a cryptographically strong source
/// @param printsTarget whether the command prints which cluster it connects to
public record CommandCall(
    Configuration configuration,
    Arguments arguments,
    CommandEnvironment environment,
    Clock clock,
    RandomGenerator random,
    boolean printsTarget) {
  /// Returns an administrator's client of the [TargetServer], which the caller closes.
  public ApiClient client() throws SpiException {
    return clientOf(TargetServer.select(configuration, environment));
  }

  /// As [#client], for a command that acts as the user.
  public ApiClient userClient() throws SpiException {
    return clientOf(TargetServer.selectAsUser(configuration, environment));
  }

  /// As [#client], for a command that needs the target's kubeconfig too.
  public ApiClient clientOf(Target target) throws SpiException {
    if (printsTarget) {
      // Standard output can be data, such as a backup or a token.
      environment.err().println("cluster: " + target.describe());
    }
    return TargetServer.client(target, configuration, environment);
  }

  public CommandCall with(Configuration other) {
    return new CommandCall(other, arguments, environment, clock, random, printsTarget);
  }

  public PluginRegistry loadPlugins() throws SpiException {
    return PluginFolder.load(configuration, environment);
  }

  public PrintStream out() {
    return environment.out();
  }

  public void print(String line) {
    out().println(line);
    out().flush();
  }

  public void warn(String what) {
    environment.warn(what);
  }

  /// Without the values of the arguments, which may contain credentials.
  @Override
  public String toString() {
    return "CommandCall" + arguments.explicitFlags();
  }
}
