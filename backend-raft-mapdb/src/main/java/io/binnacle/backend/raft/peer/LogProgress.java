package io.binnacle.backend.raft.peer;

import io.binnacle.backend.raft.peer.status.AppliedIndex;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// Shows whether this member still writes and applies its log. Neither needs another member.
///
/// @param isInstallingSnapshot whether the log is being replaced, which can take minutes
record LogProgress(RaftStatus status, AppliedIndex applied, BooleanSupplier isInstallingSnapshot) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  void await() throws InterruptedException {
    awaitStep(status::flushIndex, status::lastLogIndex);
    awaitStep(applied::get, status::commitIndex);
  }

  private void awaitStep(LongSupplier index, LongSupplier target) throws InterruptedException {
    long before = index.getAsLong();
    while (status.isRunning()
        && !isInstallingSnapshot.getAsBoolean()
        && index.getAsLong() == before
        && before < target.getAsLong()) {
      Thread.sleep(POLL_INTERVAL);
    }
  }
}
