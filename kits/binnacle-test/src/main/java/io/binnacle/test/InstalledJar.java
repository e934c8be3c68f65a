package io.binnacle.test;

import io.binnacle.embedded.ControlPlaneException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the jar of the installed command: the one that `BINNACLE` names, or else `binnacle` on the
/// `PATH`.
final class InstalledJar {
  private static final String VARIABLE = "BINNACLE";

  /// Relative to the command, in the archive and in the Debian package.
  private static final List<String> LOCATIONS =
      List.of("../lib/binnacle/binnacle.jar", "binnacle.jar");

  private InstalledJar() {}

  static Path locate(Map<String, String> environment) {
    String named = environment.getOrDefault(VARIABLE, "");
    String command = named.isEmpty() ? "binnacle" : named;
    Stream<Path> candidates =
        command.contains(File.separator)
            ? Stream.of(Path.of(command))
            : Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator))
                .map(directory -> Path.of(directory, command));
    return candidates
        .filter(Files::isRegularFile)
        .findFirst()
        .flatMap(InstalledJar::jarOf)
        .orElseThrow(
            () ->
                new ControlPlaneException(
                    "cannot find an installation of Binnacle at \""
                        + command
                        + "\": put binnacle on the PATH, set its path in "
                        + VARIABLE
                        + ", or set the path of the jar in the system property binnacle.jar"));
  }

  private static Optional<Path> jarOf(Path command) {
    try {
      Path script = command.toRealPath();
      return LOCATIONS.stream()
          .map(location -> script.resolveSibling(location).normalize())
          .filter(Files::isRegularFile)
          .findFirst();
    } catch (IOException e) {
      throw new ControlPlaneException("cannot read " + command + ": " + e, e);
    }
  }
}
