package io.binnacle.distribution.jvm;

import io.binnacle.launcher.Launcher;
import io.binnacle.launcher.ServerJvm;
import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;

/// The main class of the process whose JVM writes the AOT cache for commands. It runs `status`
/// against a server of its own. That is another process: a JVM loads all classes of its cache when
/// it starts, and those of a server would delay each command.
public final class CommandTrainingRun {
  private CommandTrainingRun() {}

  /// @param arguments a directory for the server's data, which is created
  public static void main(String[] arguments) throws Exception {
    Path data = Path.of(arguments[0]);
    Thread.ofPlatform().daemon().start(TrainingRun::haltAfterLimit);
    ProcessBuilder server =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home", ""), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                // The server ends when this process does.
                "-D" + Launcher.PARENT_PID_PROPERTY + "=" + ProcessHandle.current().pid(),
                "-jar",
                System.getProperty("java.class.path", ""),
                "dev",
                "--ephemeral",
                "--secure-port=0",
                "--data-dir=" + data,
                "--plugins-dir=" + Files.createDirectories(data.resolveSibling("no-plugins")))
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    server.environment().put(ServerJvm.FAST_START_VARIABLE, "false");
    try (BufferedReader output = server.start().inputReader()) {
      if (output.lines().noneMatch(line -> line.startsWith("binnacle is ready"))) {
        // A normal exit would write an incomplete cache.
        Runtime.getRuntime().halt(1);
      }
    }
    Launcher.main(new String[] {"status", "--data-dir=" + data});
  }
}
