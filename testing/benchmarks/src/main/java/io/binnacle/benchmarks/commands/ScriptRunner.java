package io.binnacle.benchmarks.commands;

import io.binnacle.benchmarks.load.Deadline;
import io.binnacle.benchmarks.load.ServerProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Runs scripts in a temporary directory, which is also their home directory.
final class ScriptRunner implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofMinutes(10);

  /// The position of `cutime` in `/proc/PID/stat`, after the program's name. `cstime` follows.
  private static final int CHILDREN_CPU_FIELD = 13;

  private static final double TICKS_PER_SECOND = 100;

  private final Path directory;
  private final Map<String, String> variables;

  /// @param variables the whole environment, so that no command finds the user's clusters
  ScriptRunner(Map<String, String> variables) throws IOException {
    this.directory = Files.createTempDirectory("binnacle-commands-");
    this.variables = new HashMap<>(variables);
    this.variables.put("HOME", directory.toString());
    // Without a cache directory, a plain jar starts no training in the background.
    this.variables.put("XDG_CACHE_HOME", "/dev/null");
  }

  /// Runs a script until its first failure, and returns what it has cost.
  ///
  /// @throws IOException with the script's output if it fails
  CommandTime run(String script) throws IOException, InterruptedException {
    double cpuBefore = childrenCpuSeconds();
    Deadline deadline = Deadline.after(LIMIT);
    Process process = start(script, "output.log");
    try {
      if (!process.waitFor(LIMIT) || process.exitValue() != 0) {
        throw new IOException(script + ": " + Files.readString(directory.resolve("output.log")));
      }
      return new CommandTime(deadline.elapsedSeconds(), childrenCpuSeconds() - cpuBefore);
    } finally {
      process.descendants().forEach(ProcessHandle::destroy);
      process.destroy();
    }
  }

  Process start(String script, String log) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-ec", script)
            .directory(directory.toFile())
            .redirectInput(new File("/dev/null"))
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve(log).toFile());
    builder.environment().clear();
    builder.environment().putAll(variables);
    return builder.start();
  }

  /// Returns the CPU time of all child processes that have exited.
  private static double childrenCpuSeconds() throws IOException {
    String stat = Files.readString(Path.of("/proc/self/stat"));
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return (Long.parseLong(fields[CHILDREN_CPU_FIELD])
            + Long.parseLong(fields[CHILDREN_CPU_FIELD + 1]))
        / TICKS_PER_SECOND;
  }

  @Override
  public void close() throws IOException {
    ServerProcess.delete(directory);
  }
}
