package io.binnacle.backend.h2;

import io.binnacle.backend.h2.log.Frame;
import io.binnacle.backend.h2.log.Journal;
import io.binnacle.backend.h2.sql.Tables;
import io.binnacle.mvcc.RevisionTimeline;
import io.binnacle.mvcc.commit.StoreMutation;
import io.binnacle.threads.Uninterruptibly;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies the frames of the journal to the tables in the background, makes checkpoints, and
/// deletes rows that are obsolete after a compaction. Thread-safe.
final class JournalApplier {
  private static final Logger LOG = LoggerFactory.getLogger(JournalApplier.class);
  private static final long BATCH_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(300);
  private static final long RETRY_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long CHECKPOINT_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final long BATCH_BYTES = 8 << 20;
  private static final long MAX_WAITING_BYTES = 64 << 20;

  /// The number of revisions whose obsolete rows are deleted in one transaction. It is small, since
  /// each row may be in another page of the file.
  private static final long REVISIONS_PER_CLEANING = 250;

  private final Tables tables;
  private final Journal journal;
  private final RevisionTimeline timeline;

  /// This field and the next four are changed only under this object's monitor.
  private final ArrayDeque<Frame> waiting = new ArrayDeque<>();

  private long waitingBytes;
  private volatile boolean closing;
  private volatile boolean abandoned;
  private volatile Optional<IOException> problem = Optional.empty();

  /// This field and the next five are used only by the thread below.
  private long appliedFrame;

  private long checkpointedFrame;
  private long appliedRevision;
  private long compactedRevision;
  private long cleanedRevision;
  private long checkpointDue = System.nanoTime() + CHECKPOINT_INTERVAL_NANOS;

  private final Thread thread =
      Thread.ofPlatform().daemon().name("h2-applier").unstarted(this::run);

  JournalApplier(
      Tables tables,
      Journal journal,
      RevisionTimeline timeline,
      long appliedFrame,
      long compactedRevision,
      long cleanedRevision) {
    this.tables = tables;
    this.journal = journal;
    this.timeline = timeline;
    this.appliedFrame = appliedFrame;
    this.appliedRevision = timeline.newest().number();
    this.compactedRevision = compactedRevision;
    this.cleanedRevision = cleanedRevision;
  }

  void start() {
    thread.start();
  }

  /// Queues a durable frame, to be applied later.
  synchronized void add(Frame frame) {
    waiting.add(frame);
    waitingBytes += frame.size();
    notifyAll();
  }

  /// Waits until the queue has room for another frame.
  ///
  /// @throws IOException when the tables cannot be written
  synchronized void awaitCapacity() throws IOException, InterruptedException {
    while (waitingBytes > MAX_WAITING_BYTES && !closing) {
      if (problem.isPresent()) {
        throw problem.get();
      }
      wait();
    }
  }

  /// Returns the current failure to write the tables, if there is one.
  Optional<IOException> problem() {
    return problem;
  }

  /// Applies all queued frames, makes a checkpoint, and ends the thread.
  void close() {
    end(/* abandon= */ false);
  }

  /// Ends the thread at once. The journal still contains the frames that were not applied.
  void abandon() {
    end(/* abandon= */ true);
  }

  private void end(boolean abandon) {
    synchronized (this) {
      closing = true;
      abandoned = abandon;
      notifyAll();
    }
    Uninterruptibly.join(thread);
  }

  private void run() {
    try {
      while (awaitWork()) {
        try {
          applyAndClean();
          setProblem(Optional.empty());
        } catch (IOException e) {
          if (closing) {
            LOG.atWarn()
                .setCause(e)
                .log(
                    "stopped before all changes were in the tables; the journal contains the rest");
            return;
          }
          LOG.atError()
              .setCause(e)
              .log("cannot write to the H2 database; retrying; check the disk and its free space");
          setProblem(Optional.of(e));
          pause(RETRY_DELAY_NANOS, () -> false);
        }
      }
      if (!abandoned) {
        checkpoint();
      }
    } catch (IOException e) {
      LOG.atWarn()
          .setCause(e)
          .log("failed to write the final checkpoint; the journal contains the missing changes");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Waits for work. Returns false when the store is closing and no work is left.
  private synchronized boolean awaitWork() throws InterruptedException {
    while (!abandoned) {
      if (!waiting.isEmpty()) {
        // Wait for more frames, so that fewer transactions are needed.
        pause(BATCH_WAIT_NANOS, () -> waitingBytes >= BATCH_BYTES);
        return !abandoned;
      }
      if (closing) {
        return false;
      }
      if (cleanedRevision < cleanableRevision()) {
        return true;
      }
      if (appliedFrame == checkpointedFrame) {
        wait();
      } else {
        long remainingNanos = checkpointDue - System.nanoTime();
        if (remainingNanos <= 0) {
          return true;
        }
        TimeUnit.NANOSECONDS.timedWait(this, remainingNanos);
      }
    }
    return false;
  }

  private void applyAndClean() throws IOException {
    compareWithTables();
    List<Frame> frames = nextFrames();
    long previousRevision = appliedRevision;
    if (!frames.isEmpty()) {
      tables.apply(frames);
      removeApplied(frames);
    }
    // Delete obsolete rows faster than new rows arrive; otherwise a store under load would only
    // grow.
    long cleanCount = Math.max(REVISIONS_PER_CLEANING, 2 * (appliedRevision - previousRevision));
    long cleanTarget = Math.min(cleanableRevision(), cleanedRevision + cleanCount);
    while (cleanedRevision < cleanTarget) {
      long upTo = Math.min(cleanTarget, cleanedRevision + REVISIONS_PER_CLEANING);
      tables.clean(cleanedRevision, upTo);
      cleanedRevision = tables.metadata().cleanedRevision();
    }
    if (checkpointDue - System.nanoTime() <= 0) {
      checkpoint();
    }
  }

  /// Makes sure that this thread knows what is in the tables. After a failed write they may lack
  /// frames that were applied since the last checkpoint, or contain one whose apply failed at the
  /// very end.
  private void compareWithTables() throws IOException {
    Tables.Metadata metadata = tables.metadata();
    cleanedRevision = metadata.cleanedRevision();
    if (metadata.appliedFrame() < appliedFrame) {
      tables.deleteAbove(metadata.revision());
      tables.apply(journal.frames(metadata.appliedFrame() + 1, appliedFrame));
    } else if (metadata.appliedFrame() > appliedFrame) {
      removeApplied(
          nextFrames().stream()
              .filter(frame -> frame.number() <= metadata.appliedFrame())
              .toList());
    }
  }

  /// Returns the revision up to which obsolete rows may be deleted.
  private long cleanableRevision() {
    return Math.min(compactedRevision, appliedRevision);
  }

  /// Returns the queued frames to apply next. They stay in the queue until they are applied.
  private synchronized List<Frame> nextFrames() {
    List<Frame> frames = new ArrayList<>();
    long bytes = 0;
    for (Frame frame : waiting) {
      if (bytes >= BATCH_BYTES) {
        break;
      }
      frames.add(frame);
      bytes += frame.size();
    }
    return frames;
  }

  private void removeApplied(List<Frame> frames) {
    synchronized (this) {
      for (Frame frame : frames) {
        waiting.remove();
        waitingBytes -= frame.size();
        for (StoreMutation mutation : frame.mutations()) {
          switch (mutation) {
            case StoreMutation.KeyChanged change -> appliedRevision = change.row().revision();
            case StoreMutation.HistoryCompacted compaction ->
                compactedRevision = compaction.revision();
            case StoreMutation.LeaseGranted granted -> {}
            case StoreMutation.LeaseEnded ended -> {}
            case StoreMutation.QuotaSet quota -> {}
          }
        }
      }
      appliedFrame = frames.getLast().number();
      notifyAll();
    }
    timeline.markFlushed(appliedRevision);
  }

  private void checkpoint() throws IOException {
    tables.reclaim();
    tables.checkpoint();
    journal.deleteFramesUpTo(appliedFrame);
    checkpointedFrame = appliedFrame;
    checkpointDue = System.nanoTime() + CHECKPOINT_INTERVAL_NANOS;
  }

  private synchronized void pause(long nanos, BooleanSupplier endsEarly)
      throws InterruptedException {
    long end = System.nanoTime() + nanos;
    while (end - System.nanoTime() > 0 && !closing && !endsEarly.getAsBoolean()) {
      TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
    }
  }

  private synchronized void setProblem(Optional<IOException> newProblem) {
    problem = newProblem;
    notifyAll();
  }
}
