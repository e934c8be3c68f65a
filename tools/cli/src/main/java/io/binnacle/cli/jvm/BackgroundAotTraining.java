package io.binnacle.cli.jvm;

import io.binnacle.launcher.AotCache;
import io.binnacle.process.JarLocation;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The process that builds the AOT cache for a server, at the lowest priority. It continues after
/// the server exits.
public final class BackgroundAotTraining {
  /// Ignores the signals that a terminal sends to the server.
  private static final String SCRIPT = "trap '' HUP INT; exec nice -n 19 \"$@\"";

  /// A test harness that kills a process tree may kill the training just before this process. That
  /// is an interruption, so a failure counts only if this process outlives it by this time.
  private static final Duration KILL_DELAY = Duration.ofSeconds(2);

  private BackgroundAotTraining() {}

  /// Starts the process and returns at once.
  static void start(Path cache, AotTraining training) throws IOException {
    List<String> command = new ArrayList<>(List.of("sh", "-c", SCRIPT, "sh"));
    command.addAll(List.of(AotCacheBuilder.java(), "-XX:TieredStopAtLevel=1"));
    command.addAll(
        List.of("-cp", JarLocation.file().toString(), BackgroundAotTraining.class.getName()));
    command.add(cache.toAbsolutePath().toString());
    command.add(training.name());
    command.add(Long.toString(AotCache.heapBytes()));
    new ProcessBuilder(command)
        // The server's directory may be deleted while the process runs.
        .directory(cache.toAbsolutePath().resolve("..").normalize().toFile())
        .redirectInput(Path.of("/dev/null").toFile())
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start();
  }

  /// @param arguments the cache; its [AotTraining]; the servers' maximum heap in bytes
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path cache = Path.of(arguments[0]);
    AotCacheDirectory directory = new AotCacheDirectory(cache, Clock.systemUTC());
    try (FileChannel lockFile = directory.openLockFile()) {
      if (lockFile.tryLock() == null || !directory.needsTraining()) {
        return;
      }
      try {
        directory.removeOldFiles();
        new AotCacheBuilder(
                cache, AotTraining.valueOf(arguments[1]), Long.parseLong(arguments[2]), List.of())
            .build();
      } catch (IOException e) {
        Thread.sleep(KILL_DELAY);
        directory.recordFailure(e);
      }
    }
  }
}
