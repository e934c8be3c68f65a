package io.binnacle.process;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Ends the process without a shutdown, with a message on standard error. This loses no data, since
/// all acknowledged writes are on disk.
public final class EmergencyExit {
  /// Bypasses `System.err`, whose lock may be held by a thread that never continues.
  private static final FileOutputStream ERROR = new FileOutputStream(FileDescriptor.err);

  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(1);

  private static volatile @Nullable NativeExit nativeExit;

  private EmergencyExit() {}

  /// Loads the classes that [#end] needs, while there is memory for them.
  static void prepare() {
    write(new byte[0]);
    Thread none = new Thread(() -> {});
    Runtime.getRuntime().addShutdownHook(none);
    Runtime.getRuntime().removeShutdownHook(none);
  }

  /// Too slow for the start of every command.
  static void prepareNativeExit() {
    nativeExit = NativeExit.link().orElse(null);
  }

  static byte[] message(String reason) {
    return ("binnacle: " + reason + System.lineSeparator()).getBytes(StandardCharsets.UTF_8);
  }

  /// Ends the process, even if standard error is a pipe that nobody reads.
  public static void end(String reason) {
    try {
      Thread.ofPlatform()
          .name("exit-message")
          .start(() -> write(message(reason)))
          .join(WRITE_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      halt();
    }
  }

  /// Writes the message and ends the process, without allocating memory.
  static void end(byte[] line) {
    write(line);
    halt();
  }

  private static void halt() {
    NativeExit linked = nativeExit;
    if (linked == null) {
      Runtime.getRuntime().halt(ExitStatus.FAILURE);
    } else {
      linked.end(ExitStatus.FAILURE);
    }
  }

  private static void write(byte[] line) {
    try {
      ERROR.write(line);
    } catch (IOException | OutOfMemoryError e) {
      // There is no other place for the message.
    }
  }
}
