package io.binnacle.backend.raft.peer.repair;

import io.binnacle.backend.raft.machine.Operation;
import io.binnacle.backend.raft.peer.apply.RatisStateMachine;
import io.binnacle.backend.raft.peer.call.Proposer;
import io.binnacle.mvcc.StoreErrors;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Replaces the log files and snapshots of one member. Ratis purges only closed log files, and only
/// up to the second-newest snapshot. So this writes entries without effect until the open file is
/// full, and takes snapshots until none is left from before.
public final class HistoryPurge {
  /// Long enough for several snapshots of a large store: the next call begins anew.
  private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(30);

  private static final long PAUSE_MILLIS = 100;
  private static final Bytes KEY = Bytes.utf8("/binnacle/filler");
  private static final int FILLER_BYTES = 1 << 19;

  /// No key ever has this revision, so that the write changes nothing.
  private static final Condition NEVER = new Condition(KEY, Long.MAX_VALUE);

  private final Proposer proposer;
  private final RatisStateMachine machine;

  public HistoryPurge(Proposer proposer, RatisStateMachine machine) {
    this.proposer = proposer;
    this.machine = machine;
  }

  public void run() throws StorageException {
    long last = machine.getLastAppliedTermIndex().getIndex();
    long end = System.nanoTime() + TIMEOUT_NANOS;
    try {
      machine.files().store().removeDamaged();
      while (machine.files().hasFilesFrom(last)) {
        if (System.nanoTime() - end >= 0) {
          throw new StorageException(
              StorageException.Code.TIMEOUT,
              "cannot delete the old log files yet; a lagging member may still need them");
        }
        step(last);
        StoreErrors.pause(PAUSE_MILLIS, StorageException.Code.TIMEOUT, "interrupted");
      }
      // A deleted file keeps its contents for as long as it is open.
      machine.valueFiles().closeAllDeleted();
    } catch (IOException e) {
      throw new StorageException(
          StorageException.Code.CORRUPT, "the files cannot be listed: " + e.getMessage(), e);
    }
  }

  /// Does the next thing that is needed to replace the files with entries up to an index.
  void step(long last) throws IOException, StorageException {
    if (machine.files().appendsToFileFrom(last)) {
      append(FILLER_BYTES);
    } else {
      append(1);
      machine.snapshot();
    }
  }

  private void append(int bytes) throws StorageException {
    Change filler = new Change.Put(KEY, Bytes.wrap(new byte[bytes]), 0);
    proposer.propose(id -> new Operation.Write(id, List.of(NEVER), List.of(filler)));
  }
}
