package io.binnacle.kernel.request;

import io.binnacle.spi.model.UserInfo;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/// The limits without priority and fairness: so many requests that read, so many that write, and
/// further ones are refused. Watches, members of `system:masters` and the server's own controllers
/// are not limited. Thread-safe.
public final class MaxInFlightLimits implements RequestLimiter {
  private static final int RETRY_SECONDS = 1;
  private static final Admitted UNLIMITED = new Admitted(() -> {}, List.of());

  private final Limit reads;
  private final Limit writes;

  /// @param most 0 for no limit
  private record Limit(int most, Semaphore seats) {
    Limit(int most) {
      this(most, new Semaphore(most));
    }

    Entrance enter() {
      if (most == 0) {
        return UNLIMITED;
      }
      if (!seats.tryAcquire()) {
        return new Refused(RETRY_SECONDS, List.of());
      }
      AtomicBoolean closed = new AtomicBoolean();
      return new Admitted(
          () -> {
            if (!closed.getAndSet(true)) {
              seats.release();
            }
          },
          List.of());
    }
  }

  /// @param reading the most requests that read; 0 for no limit
  /// @param writing the most requests that write; 0 for no limit
  public MaxInFlightLimits(int reading, int writing) {
    this.reads = new Limit(reading);
    this.writes = new Limit(writing);
  }

  @Override
  public Entrance enter(Arrival arrival) {
    if (arrival.fromServer()
        || arrival.access().verb().equals("watch")
        || arrival.access().user().inGroup(UserInfo.MASTERS)) {
      return UNLIMITED;
    }
    return (arrival.isRead() ? reads : writes).enter();
  }
}
