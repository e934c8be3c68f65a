package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.binnacle.testing.ProcessResult;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Runs shell commands in a directory, with `binnacle`, `kubectl` and `helm` on the path.
/// Thread-safe.
final class ProgramShell {
  private final Path directory;
  private final Map<String, String> variables;

  private ProgramShell(Path directory, Map<String, String> variables) {
    this.directory = directory;
    this.variables = variables;
  }

  static ProgramShell in(Path directory) throws Exception {
    Path programs = GoProgram.linkAll(List.of(GoProgram.KUBECTL, GoProgram.HELM), directory);
    List<String> java = IsolatedScript.binnacleCommand();
    Files.setPosixFilePermissions(
        Files.writeString(
            programs.resolve("binnacle"),
            "#!/bin/sh\nexec '" + String.join("' '", java) + "' \"$@\"\n"),
        PosixFilePermissions.fromString("rwx------"));
    Files.createDirectories(directory.resolve("chart/templates"));
    Files.writeString(
        directory.resolve("chart/Chart.yaml"), "apiVersion: v2\nname: app\nversion: 1.0.0\n");
    Files.writeString(directory.resolve("chart/templates/deployment.yaml"), RehearsalCase.CHART);
    return new ProgramShell(
        directory,
        Map.of(
            "PATH",
            programs + File.pathSeparator + System.getenv("PATH"),
            "HOME",
            directory.toString(),
            "BINNACLE_FAST_START",
            "false"));
  }

  ProgramShell with(String variable, Object value) {
    Map<String, String> more = new HashMap<>(variables);
    more.put(variable, value.toString());
    return new ProgramShell(directory, more);
  }

  ProcessResult run(String commands) {
    return assertDoesNotThrow(
        () ->
            ProcessResult.of(
                List.of("sh", "-ec", commands), directory, variables, "", Duration.ofMinutes(10)));
  }

  /// Returns the standard output.
  String expect(int status, String commands) {
    ProcessResult result = run(commands);
    assertThat(result.status())
        .as("%s%n%s%s", commands, result.err(), result.out())
        .isEqualTo(status);
    return result.out();
  }
}
