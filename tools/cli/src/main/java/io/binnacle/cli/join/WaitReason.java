package io.binnacle.cli.join;

import io.binnacle.apimachinery.cache.LogRateLimiter;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.files.DurableFile;
import io.binnacle.server.lifecycle.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What the server of a data directory waits for before it has keys or a port with which to tell
/// commands. It is logged, and kept in `DATA/waiting`. Thread-safe.
public final class WaitReason implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WaitReason.class);
  private static final String FILE = "waiting";

  private final Path file;
  private final String message;

  /// Two reasons can alternate.
  private final LogRateLimiter<String> logged = new LogRateLimiter<>(System::nanoTime);

  private volatile String reason = "";

  /// @param data the data directory, which the caller has locked
  /// @param message that of the log
  public WaitReason(Path data, String message) {
    this.file = data.resolve(FILE);
    this.message = message;
  }

  /// Returns what the last server of a directory has waited for, if it still did at its end.
  public static Optional<String> read(Path data) {
    try {
      return Optional.of(Files.readString(data.resolve(FILE)));
    } catch (IOException doesNotWait) {
      return Optional.empty();
    }
  }

  /// Removes the reason of a server that was killed.
  public static void clear(Path data) throws IOException {
    Files.deleteIfExists(data.resolve(FILE));
  }

  public String get() {
    return reason;
  }

  /// @param what continues "the server waits for"
  public synchronized void set(String what) {
    if (what.equals(reason)) {
      return;
    }
    reason = what;
    if (logged.tryAcquire(what)) {
      LOG.atInfo().addKeyValue("waitsFor", what).log(message);
    }
    try {
      DurableFile.writePrivate(file, what);
    } catch (IOException e) {
      LOG.atDebug().setCause(e).log("cannot write what the server waits for");
    }
  }

  @Override
  public void close() throws StartException {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw CommandErrors.fileFailure(file + ": cannot be deleted", e);
    }
  }
}
