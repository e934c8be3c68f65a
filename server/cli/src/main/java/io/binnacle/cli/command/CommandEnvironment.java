package io.binnacle.cli.command;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;

/// The process environment of a command.
///
/// @param out for results
/// @param err for errors
/// @param variables the environment variables
/// @param jarFolder the directory of the jar, which may contain the directory `plugins`
public record CommandEnvironment(
    PrintStream out, PrintStream err, Map<String, String> variables, Path jarFolder) {
  public CommandEnvironment {
    variables = Map.copyOf(variables);
  }

  /// Prints a warning about something that the user may not have intended; the command continues.
  public void warn(String what) {
    err.println("binnacle: warning: " + what);
  }
}
