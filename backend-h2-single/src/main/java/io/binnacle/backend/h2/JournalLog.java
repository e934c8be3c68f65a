package io.binnacle.backend.h2;

import io.binnacle.backend.h2.log.Frame;
import io.binnacle.backend.h2.log.Journal;
import io.binnacle.mvcc.RecentLatencies;
import io.binnacle.mvcc.commit.CommitLog;
import io.binnacle.mvcc.commit.DiskCalls;
import io.binnacle.mvcc.commit.WriteBatch;
import io.binnacle.spi.storage.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Appends each batch to the journal as one frame, and passes it on to the tables. Thread-safe.
final class JournalLog implements CommitLog {
  private static final Logger LOG = LoggerFactory.getLogger(JournalLog.class);

  private final Journal journal;
  private final JournalApplier applier;
  private final RecentLatencies syncLatencies = new RecentLatencies();
  private final DiskCalls calls = new DiskCalls();

  JournalLog(Journal journal, JournalApplier applier) {
    this.journal = journal;
    this.applier = applier;
  }

  @Override
  public void append(WriteBatch batch) throws StorageException, IOException, InterruptedException {
    Frame frame = new Frame(journal.lastFrame() + 1, batch.mutations());
    ByteBuffer bytes = Journal.encode(frame);
    reserve(bytes);
    calls.watch(() -> journal.append(bytes));
    syncLatencies.add(journal.lastForceNanos());
    applier.add(frame);
  }

  /// Reserves space for a frame. If this fails, nothing was written.
  private void reserve(ByteBuffer bytes) throws StorageException, InterruptedException {
    try {
      applier.awaitCapacity();
      calls.watch(() -> journal.reserve(bytes));
    } catch (IOException e) {
      LOG.atError()
          .setCause(e)
          .log(
              "cannot reserve disk space for the H2 journal; rejecting writes until space is freed");
      throw new StorageException(
          StorageException.Code.NO_SPACE,
          "cannot reserve space for the write: " + e.getMessage(),
          e);
    }
  }

  /// Waits while the journal is being written, but not for the tables: a defragmentation can hold
  /// them for minutes.
  void awaitProgress() throws InterruptedException {
    calls.awaitProgress();
  }

  Duration syncLatency() {
    return syncLatencies.median();
  }
}
