package io.binnacle.backend.raft.channel;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// This run of this member, as the other members see it. Thread-safe.
///
/// A member that starts at a new address may be a copy of one that still runs. It makes and answers
/// no calls, and so neither votes nor acknowledges log entries, until [#finishMove] is called.
public final class LocalProcess {
  private final String id = UUID.randomUUID().toString();
  private final String member;
  private final String address;
  private final LongSupplier lastIndex;
  private final CountDownLatch moved;

  /// @param member this member's id
  /// @param address the address that this member advertises
  /// @param isMoving whether the data directory has another address for this member
  /// @param lastIndex returns the index of the last log entry on this member's disk
  public LocalProcess(String member, String address, boolean isMoving, LongSupplier lastIndex) {
    this.member = member;
    this.address = address;
    this.lastIndex = lastIndex;
    this.moved = new CountDownLatch(isMoving ? 1 : 0);
  }

  public String member() {
    return member;
  }

  public String address() {
    return address;
  }

  public boolean isMoving() {
    return moved.getCount() > 0;
  }

  public void finishMove() {
    moved.countDown();
  }

  /// Waits until this member may make and answer calls.
  ///
  /// @throws ConnectException if it still may not after the timeout
  void awaitMove(Duration timeout) throws IOException {
    try {
      if (isMoving() && !moved.await(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new ConnectException("this server is still announcing its new address");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the connection attempt was interrupted");
    }
  }

  Introduction introduction() {
    return new Introduction(member, id, address, lastIndex.getAsLong(), isMoving());
  }
}
