package io.binnacle.cli.jvm;

import io.binnacle.files.DurableDirectory;
import io.binnacle.launcher.AotCache;
import io.binnacle.launcher.ServerJvm;
import io.binnacle.process.JarLocation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Builds one AOT cache: runs an [AotTraining] in another JVM, in a work directory next to the
/// cache, and moves the result into place. A server therefore never finds an incomplete cache.
final class AotCacheBuilder {
  /// Follows the name of the cache in the name of a work directory.
  static final String WORK_SUFFIX = ".new";

  private static final int STATUS_AFTER_SIGTERM = 143;
  private static final int REPORTED_LINES = 10;

  private final Path cache;
  private final AotTraining training;
  private final long heapBytes;
  private final List<String> overrides;
  private volatile boolean isShuttingDown;

  /// @param heapBytes the maximum heap of the servers that will use the cache
  /// @param overrides JVM options in which these servers differ from the choice of [ServerJvm]
  AotCacheBuilder(Path cache, AotTraining training, long heapBytes, List<String> overrides) {
    this.cache = cache.toAbsolutePath();
    this.training = training;
    this.heapBytes = heapBytes;
    this.overrides = overrides;
  }

  /// Builds the cache, and replaces an existing one.
  ///
  /// @throws IOException if the training fails; the message includes the end of its output
  /// @throws InterruptedException if a signal stops this process or the training
  void build() throws IOException, InterruptedException {
    Path work = Files.createTempDirectory(cache.getParent(), cache.getFileName() + WORK_SUFFIX);
    try {
      Path result = work.resolve("cache");
      Path log = work.resolve("log");
      int status = await(start(work, result, log), work);
      if (isShuttingDown || status == STATUS_AFTER_SIGTERM) {
        throw new InterruptedException("the training run was stopped");
      }
      // If the JVM that writes the cache fails, the training still exits with 0.
      if (status != 0 || Files.notExists(result) || Files.size(result) == 0) {
        throw new IOException("the training run exited with status " + status + ": " + tail(log));
      }
      // Whatever the umask: servers ignore a cache that others can write, and an image may run as
      // another user than the one that built it.
      Files.setPosixFilePermissions(result, PosixFilePermissions.fromString("rw-r--r--"));
      DurableDirectory.move(result, cache);
    } finally {
      remove(work);
    }
  }

  private Process start(Path work, Path result, Path log) throws IOException {
    ProcessBuilder process =
        new ProcessBuilder()
            .directory(work.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    process.environment().keySet().removeIf(name -> name.startsWith("BINNACLE_"));
    List<String> command = new ArrayList<>(List.of(java()));
    command.addAll(options(process.environment()));
    command.addAll(List.of("-XX:AOTCacheOutput=" + result, "-jar", JarLocation.file().toString()));
    command.addAll(List.of(AotTraining.COMMAND, training.name(), work.resolve("data").toString()));
    return process.command(command).start();
  }

  List<String> options(Map<String, String> environment) {
    List<String> options =
        new ArrayList<>(
            new ServerJvm(List.of(), environment)
                .options(Optional.empty(), heapBytes, training.serverFlag()));
    options.addAll(overrides);
    // Without this option, a JVM that receives SIGTERM writes a cache of its incomplete training.
    options.add("-Xrs");
    // The heap size decides whether pointers are compressed, which must be as in the servers.
    options.add("-Xmx" + heapBytes);
    // Warnings about the classes that the cache omits would hide the reason for a failure.
    options.add("-Xlog:aot=error");
    options.addAll(AotCache.PORTABLE_OPTIONS);
    if (heapBytes >= AotCache.LARGE_HEAP) {
      // With uncompressed pointers, the table of method types exceeds a cache's largest object.
      options.add("-XX:-AOTInvokeDynamicLinking");
    }
    if (!recordsMethods(training, Runtime.getRuntime().availableProcessors())) {
      options.add("-XX:-AOTRecordTraining");
    }
    return options;
  }

  /// envtest's scripts have no launcher that would keep the JVM from compiling the recorded
  /// methods, so the cache of ephemeral servers records them only if that does not delay startup.
  static boolean recordsMethods(AotTraining training, int processors) {
    return training == AotTraining.DURABLE || ServerJvm.compilesAtStartup(processors);
  }

  /// Returns the program of this JVM.
  static String java() {
    return Path.of(System.getProperty("java.home", ""), "bin", "java").toString();
  }

  /// Returns the exit status of the training, which does not outlive this process.
  private int await(Process process, Path work) throws InterruptedException {
    Runnable stop =
        () -> {
          isShuttingDown = true;
          // The training JVM starts another JVM, which writes the cache.
          process.descendants().forEach(ProcessHandle::destroyForcibly);
          process.destroyForcibly().onExit().join();
          remove(work);
        };
    Runtime.getRuntime().addShutdownHook(new Thread(stop, "stop-training"));
    return process.waitFor();
  }

  private static synchronized void remove(Path work) {
    try {
      DurableDirectory.deleteTree(work);
    } catch (IOException e) {
      // This must not hide the result of the training. A later training removes what is left.
    }
  }

  private static String tail(Path log) throws IOException {
    List<String> lines =
        new String(Files.readAllBytes(log), StandardCharsets.UTF_8).lines().toList();
    return String.join(
        "\n", lines.subList(Math.max(0, lines.size() - REPORTED_LINES), lines.size()));
  }
}
