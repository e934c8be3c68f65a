package io.binnacle.cli.command;

import io.binnacle.cli.error.CommandErrors;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.spi.SpiException;
import java.io.Console;

/// Asks the user before a command does something that cannot be undone.
public final class Confirmation {
  public static final Parameter YES = Parameter.toggle("--yes", "Do not ask for confirmation.");

  private Confirmation() {}

  /// @throws SpiException unless the user agrees in a terminal
  @SuppressWarnings("SystemConsoleNull")
  public static void ask(String question) throws SpiException {
    Console console = System.console();
    if (console == null || !console.isTerminal()) {
      throw new ConfigurationException(
          YES.name(), "is required without a terminal; nothing was changed");
    }
    String answer = console.readLine("%s [y/N] ", question);
    if (answer == null || !answer.strip().matches("(?i)y|yes")) {
      throw CommandErrors.failure("canceled; nothing was changed");
    }
  }
}
