package io.binnacle.cluster.maintenance;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// The program that runs after each scheduled backup, for example to copy it to another site. It
/// gets the backup's absolute path as its only argument, and the ID of its cluster in
/// `BINNACLE_CLUSTER_ID`. No shell is involved.
///
/// @param timeout the time after which the program and its child processes are killed
public record BackupHook(Path program, Duration timeout) {
  static final int MAX_OUTPUT_BYTES = 2048;

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /// Why a run failed.
  ///
  /// @param output the end of what the program printed, which may contain credentials
  record Failure(String reason, String output) {}

  /// Runs the program and waits for it. An interrupt kills it.
  Optional<Failure> run(Path backup, String cluster) throws InterruptedException {
    Process process;
    try {
      ProcessBuilder builder =
          new ProcessBuilder(
              program.toAbsolutePath().toString(), backup.toAbsolutePath().toString());
      builder.environment().put("BINNACLE_CLUSTER_ID", cluster);
      process = builder.redirectErrorStream(true).start();
      process.getOutputStream().close();
    } catch (IOException e) {
      return Optional.of(new Failure("could not be started: " + e.getMessage(), ""));
    }
    long start = System.nanoTime();
    byte[] tail = new byte[0];
    boolean hasExited;
    try {
      do {
        hasExited = process.waitFor(POLL_INTERVAL);
        tail = appendAvailable(tail, process.getInputStream());
      } while (!hasExited && Duration.ofNanos(System.nanoTime() - start).compareTo(timeout) < 0);
    } finally {
      kill(process.toHandle());
    }
    if (hasExited && process.exitValue() == 0) {
      return Optional.empty();
    }
    return Optional.of(
        new Failure(
            hasExited
                ? "exited with status " + process.exitValue()
                : "was killed after --backup-hook-timeout",
            new String(tail, StandardCharsets.UTF_8).strip()));
  }

  private static void kill(ProcessHandle process) {
    if (process.isAlive()) {
      // Listed first, because they get another parent. The script dies before it can go on.
      List<ProcessHandle> descendants = process.descendants().toList();
      process.destroyForcibly();
      descendants.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /// Never waits for output, which a background process of the hook can keep open for any time.
  private static byte[] appendAvailable(byte[] tail, InputStream output) {
    try {
      byte[] more = output.readNBytes(output.available());
      byte[] all = ByteBuffer.allocate(tail.length + more.length).put(tail).put(more).array();
      return Arrays.copyOfRange(all, Math.max(0, all.length - MAX_OUTPUT_BYTES), all.length);
    } catch (IOException closed) {
      // The exit status decides; the output only explains it.
      return tail;
    }
  }
}
