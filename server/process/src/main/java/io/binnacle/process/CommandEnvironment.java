package io.binnacle.process;

import io.binnacle.files.PathParser;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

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

  /// Returns the path in a variable; empty if the variable is unset, empty or no valid path.
  public Optional<Path> pathIn(String variable) {
    return Optional.ofNullable(variables.get(variable))
        .filter(text -> !text.isEmpty())
        .flatMap(PathParser::literal);
  }

  public Path userHome() {
    return pathIn("HOME")
        .orElseGet(() -> Path.of(System.getProperty("user.home", "")))
        .toAbsolutePath();
  }

  /// Prints a warning about something that the user may not have intended; the command continues.
  public void warn(String what) {
    err.println("binnacle: warning: " + what);
  }

  /// Without the variables, which may contain credentials.
  @Override
  public String toString() {
    return "CommandEnvironment[jarFolder=" + jarFolder + "]";
  }
}
