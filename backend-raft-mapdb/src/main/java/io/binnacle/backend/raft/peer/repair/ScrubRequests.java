package io.binnacle.backend.raft.peer.repair;

import io.binnacle.backend.raft.peer.log.FileCorruption;
import io.binnacle.mvcc.RevisionTimeline;
import io.binnacle.spi.storage.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Wakes the [Scrubber]. Requests that arrive before a pass begins share it. Thread-safe.
public final class ScrubRequests {
  private Optional<CompletableFuture<List<FileCorruption>>> next = Optional.empty();
  private boolean isWoken;
  private boolean isClosed;

  /// Returns the damage that a pass at full speed finds, which begins after this call.
  synchronized CompletableFuture<List<FileCorruption>> nextPass() {
    if (isClosed) {
      return CompletableFuture.failedFuture(RevisionTimeline.closedException());
    }
    request();
    return next.orElseThrow();
  }

  synchronized void request() {
    next = next.or(() -> Optional.of(new CompletableFuture<>()));
    notifyAll();
  }

  /// Ends the current or the next pause, without requesting a pass.
  synchronized void wake() {
    isWoken = true;
    notifyAll();
  }

  /// Waits, but not while there is a request.
  ///
  /// @throws InterruptedException also when the member closes
  synchronized void pause(Duration duration) throws InterruptedException {
    Deadline end = Deadline.after(duration);
    while (next.isEmpty() && !isWoken && !isClosed && !end.passed()) {
      TimeUnit.NANOSECONDS.timedWait(this, end.remaining().toNanos());
    }
    isWoken = false;
    if (isClosed) {
      throw new InterruptedException("the store is closed");
    }
  }

  /// Returns the request that the caller must complete, if there is one.
  synchronized Optional<CompletableFuture<List<FileCorruption>>> take() {
    Optional<CompletableFuture<List<FileCorruption>>> taken = next;
    next = Optional.empty();
    return taken;
  }

  synchronized void close() {
    isClosed = true;
    take().ifPresent(request -> request.completeExceptionally(RevisionTimeline.closedException()));
    notifyAll();
  }
}
