package io.binnacle.test;

import io.binnacle.embedded.ControlPlaneException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A local program that [ControlPlane#run] has started in place of a container. Thread-safe.
/// Methods throw a [ControlPlaneException] when they fail.
public final class LocalProgram implements AutoCloseable {
  /// Leaves time for a build tool to compile an operator.
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
  private static final int REPORT_LINES = 200;
  private static final String KUBECONFIG = "kubeconfig";
  private static final String READY = "ready";
  private static final String OUTPUT = "output";

  private final String workload;
  private final Path directory;
  private final Process process;

  LocalProgram(String kubeconfig, String workload, List<String> flags, List<String> command)
      throws IOException {
    this.workload = workload;
    this.directory = Files.createTempDirectory("binnacle-program-");
    List<String> words = new ArrayList<>(ProviderLoader.command());
    words.addAll(List.of("run", workload));
    words.add("--kubeconfig=" + Files.writeString(directory.resolve(KUBECONFIG), kubeconfig));
    words.add("--ready-file=" + directory.resolve(READY));
    words.add("--owner-pid=" + ProcessHandle.current().pid());
    words.addAll(flags);
    words.add("--");
    words.addAll(command);
    this.process =
        new ProcessBuilder(words)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve(OUTPUT).toFile())
            .start();
    process.getOutputStream().close();
  }

  /// Waits until the pod is ready with this program, so that webhook calls reach it. Fails if the
  /// program exits first, or after five minutes.
  ///
  /// @return this program
  public LocalProgram awaitReady() {
    long start = System.nanoTime();
    while (true) {
      boolean hasExited = exitsWithin(POLL_INTERVAL);
      if (Files.exists(directory.resolve(READY))) {
        return this;
      }
      if (hasExited) {
        throw failure("exited with " + process.exitValue() + " before it was ready");
      }
      if (System.nanoTime() - start > TIMEOUT.toNanos()) {
        throw failure("is not ready after " + TIMEOUT.toMinutes() + " minutes");
      }
    }
  }

  /// Returns the program's exit code. Fails after five minutes.
  public int awaitExit() {
    if (!exitsWithin(TIMEOUT)) {
      throw failure("still runs after " + TIMEOUT.toMinutes() + " minutes");
    }
    return process.exitValue();
  }

  /// Returns what the program and `binnacle run` have printed so far. Fails after the control plane
  /// has stopped.
  public String output() {
    try {
      return new String(Files.readAllBytes(directory.resolve(OUTPUT)), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new ControlPlaneException("cannot read the program's output: " + e, e);
    }
  }

  /// Returns what a failed test shows.
  String report() {
    List<String> lines = output().lines().toList();
    List<String> last = lines.subList(Math.max(0, lines.size() - REPORT_LINES), lines.size());
    return "\nLast output for " + workload + ":\n" + String.join("\n", last) + "\n";
  }

  private ControlPlaneException failure(String problem) {
    return new ControlPlaneException("the program " + problem + report());
  }

  private boolean exitsWithin(Duration time) {
    try {
      return process.waitFor(time.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ControlPlaneException("interrupted while waiting for the program", e);
    }
  }

  /// Sends SIGTERM, and waits up to 30 seconds for the program to exit, even after an interrupt.
  @Override
  public void close() {
    process.destroy();
    process
        .onExit()
        .completeOnTimeout(process, STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
        .join()
        .destroyForcibly();
  }

  /// Stops the program, and deletes its files.
  void discard() {
    close();
    try {
      for (String name : List.of(KUBECONFIG, READY, OUTPUT)) {
        Files.deleteIfExists(directory.resolve(name));
      }
      Files.deleteIfExists(directory);
    } catch (IOException e) {
      throw new ControlPlaneException("cannot delete the program's files: " + e, e);
    }
  }
}
