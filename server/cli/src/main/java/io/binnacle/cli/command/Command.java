package io.binnacle.cli.command;

import io.binnacle.process.CommandEnvironment;
import io.binnacle.settings.Configuration;
import io.binnacle.spi.SpiException;

/// Runs a command with its configuration.
@FunctionalInterface
public interface Command {

  /// Runs the command and returns when it has finished.
  ///
  /// @param arguments the values of the command's own parameters
  /// @return the exit status
  /// @throws SpiException with a message of one line; the kind `CALLER` means exit status 2
  int run(Configuration configuration, Arguments arguments, CommandEnvironment environment)
      throws SpiException;
}
