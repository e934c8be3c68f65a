package io.binnacle.cluster.maintenance;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/// The program that runs after each scheduled backup, for example to copy it to another site. It
/// gets the backup's absolute path as its only argument, and no shell is involved.
///
/// @param timeout the time after which the program and its child processes are killed
public record BackupHook(Path program, Duration timeout) {
  static final int MAX_OUTPUT_BYTES = 2048;

  /// A background process of the hook can keep the output open for any time.
  private static final Duration OUTPUT_WAIT = Duration.ofSeconds(2);

  /// Why a run failed.
  ///
  /// @param output the end of what the program printed, which may contain credentials
  record Failure(String reason, String output) {}

  /// Runs the program and waits for it. An interrupt kills it.
  Optional<Failure> run(Path backup) throws InterruptedException {
    Process process;
    try {
      process =
          new ProcessBuilder(
                  program.toAbsolutePath().toString(), backup.toAbsolutePath().toString())
              .redirectErrorStream(true)
              .start();
      process.getOutputStream().close();
    } catch (IOException e) {
      return Optional.of(new Failure("could not be started: " + e.getMessage(), ""));
    }
    AtomicReference<byte[]> tail = new AtomicReference<>(new byte[0]);
    // Reading a pipe would occupy the carrier of a virtual thread.
    Thread reader =
        Thread.ofPlatform()
            .daemon()
            .name("backup-hook-output")
            .start(() -> keepTail(process.getInputStream(), tail));
    boolean hasExited;
    try {
      hasExited = process.waitFor(timeout);
    } finally {
      kill(process.toHandle());
    }
    if (hasExited && process.exitValue() == 0) {
      return Optional.empty();
    }
    var _ = reader.join(OUTPUT_WAIT);
    return Optional.of(
        new Failure(
            hasExited
                ? "exited with status " + process.exitValue()
                : "was killed after --backup-hook-timeout",
            new String(tail.get(), StandardCharsets.UTF_8).strip()));
  }

  private static void kill(ProcessHandle process) {
    if (process.isAlive()) {
      // Listed first, because they get another parent. The script dies before it can go on.
      List<ProcessHandle> descendants = process.descendants().toList();
      process.destroyForcibly();
      descendants.forEach(ProcessHandle::destroyForcibly);
    }
  }

  private static void keepTail(InputStream output, AtomicReference<byte[]> tail) {
    byte[] buffer = new byte[4 * MAX_OUTPUT_BYTES];
    int kept = 0;
    try (output) {
      for (int read; (read = output.read(buffer, kept, buffer.length - kept)) >= 0; ) {
        int end = kept + read;
        kept = Math.min(end, MAX_OUTPUT_BYTES);
        System.arraycopy(buffer, end - kept, buffer, 0, kept);
        tail.set(Arrays.copyOf(buffer, kept));
      }
    } catch (IOException closed) {
      // The exit status decides; the output only explains it.
    }
  }
}
