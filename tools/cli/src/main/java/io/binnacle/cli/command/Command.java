package io.binnacle.cli.command;

import io.binnacle.spi.SpiException;

/// Runs a command with its configuration.
@FunctionalInterface
public interface Command {

  /// Runs the command and returns when it has finished.
  ///
  /// @return the exit status
  /// @throws SpiException with a message of one line; the kind `CALLER` means exit status 2
  int run(CommandCall call) throws SpiException, InterruptedException;

  /// Returns a command that prints which cluster it connects to. Every command that changes or
  /// copies a cluster does.
  static Command printingTarget(Command command) {
    return call ->
        command.run(
            new CommandCall(
                call.configuration(),
                call.arguments(),
                call.environment(),
                call.clock(),
                call.random(),
                /* printsTarget= */ true));
  }
}
