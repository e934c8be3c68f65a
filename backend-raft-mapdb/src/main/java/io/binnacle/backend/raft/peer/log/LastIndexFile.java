package io.binnacle.backend.raft.peer.log;

import io.binnacle.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Saves the index of the last log entry in a file next to the log. At the next start, the file
/// shows whether the end of the log was lost, which the log alone cannot show. The index is that of
/// an entry that is applied and on this member's own disk, so no later leader can remove the entry.
/// Thread-safe.
public final class LastIndexFile {
  private static final Logger LOG = LoggerFactory.getLogger(LastIndexFile.class);
  private static final String FILE = "reached";
  private static final long INTERVAL_SECONDS = 5;

  private final Path file;
  private final LongSupplier lastIndex;
  private final CountDownLatch closed = new CountDownLatch(1);
  private long savedIndex = -1;

  /// @param group the directory of the Raft group, which Ratis writes
  /// @param lastIndex returns the index of the last entry that is applied and on the disk
  public LastIndexFile(Path group, LongSupplier lastIndex) {
    this.file = group.resolve(FILE);
    this.lastIndex = lastIndex;
  }

  /// Returns the index in the file; empty when there is no file.
  ///
  /// @throws IOException naming the file when it holds no index
  static OptionalLong read(Path group) throws IOException {
    Path file = group.resolve(FILE);
    if (!Files.exists(file)) {
      return OptionalLong.empty();
    }
    try {
      return OptionalLong.of(Long.parseLong(Files.readString(file).strip()));
    } catch (NumberFormatException e) {
      throw new IOException(file + " does not contain a log index", e);
    }
  }

  public void start() {
    // A virtual thread would hold its carrier while a slow disk creates and renames the file, and
    // delay the read confirmations that wait for a carrier.
    Thread.ofPlatform().daemon().name("raft-last-index").start(this::run);
  }

  public void close() {
    closed.countDown();
    write();
  }

  private void run() {
    try {
      while (!closed.await(INTERVAL_SECONDS, TimeUnit.SECONDS)) {
        write();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void write() {
    long index = lastIndex.getAsLong();
    if (index <= savedIndex) {
      return;
    }
    try {
      DurableFile.writePrivate(file, index + "\n");
      savedIndex = index;
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("failed to save the index of the last log entry; retrying");
    }
  }
}
