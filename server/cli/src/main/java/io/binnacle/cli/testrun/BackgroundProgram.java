package io.binnacle.cli.testrun;

import io.binnacle.analysis.explore.trial.TrialCluster;
import io.binnacle.apimachinery.jar.JarResource;
import io.binnacle.files.FileErrors;
import io.binnacle.process.CommandEnvironment;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/// A program whose output goes to a file. Its process group ends with it, and with this process.
public final class BackgroundProgram implements TrialCluster.Program {
  private static final int TAIL_BYTES = 4096;
  private static final int TAIL_LINES = 15;

  private final Process process;
  private final Path log;

  /// @param program has the command and its variables
  /// @param log is appended to
  public BackgroundProgram(ProcessBuilder program, Path log, CommandEnvironment environment)
      throws IOException {
    List<String> words = new ArrayList<>(Workspace.inNewSession(environment));
    words.addAll(
        List.of("/bin/sh", "-c", JarResource.text(BackgroundProgram.class, "background.sh"), "sh"));
    words.addAll(program.command());
    ProcessBuilder builder =
        new ProcessBuilder(words)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    builder.environment().keySet().retainAll(program.environment().keySet());
    builder.environment().putAll(program.environment());
    this.process = builder.start();
    this.log = log;
  }

  @Override
  public OptionalInt exitCode() {
    return process.isAlive() ? OptionalInt.empty() : OptionalInt.of(process.exitValue());
  }

  @Override
  public void kill() {
    try {
      new ProcessTree(process.toHandle()).kill();
      // Closes the guard's input, which ends the children that have lost their parent.
      process.destroyForcibly().waitFor();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public List<String> lastOutput() {
    try (InputStream in = Files.newInputStream(log)) {
      in.skipNBytes(Math.max(0, Files.size(log) - TAIL_BYTES));
      List<String> lines =
          new String(in.readNBytes(TAIL_BYTES), StandardCharsets.UTF_8).lines().toList();
      return lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size());
    } catch (IOException e) {
      return List.of("cannot read the output: " + FileErrors.reason(e));
    }
  }
}
