package io.binnacle.flowcontrol;

import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// A request that waits for seats or has them. The lock of its priority level guards its fields,
/// except those of the thread that waits.
final class SeatRequest {
  /// How often a request that waits looks whether its client has left.
  private static final long CLIENT_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  final Flow flow;
  final AccessRequest access;

  /// The queue in which the request waits, and to whose account it is handled; null at a level
  /// without queues.
  final @Nullable QueueAccount queue;

  final long arrival;

  /// The [FairShares#entitlement] at the arrival.
  final double arrivalEntitlement;

  /// May be reshaped when the request gets its seats.
  WorkEstimate work;

  /// When the request stopped waiting.
  long waitEnd;

  private volatile State state = State.WAITING;
  private volatile @Nullable Thread waiter;

  enum State {
    WAITING,
    /// The request has its seats.
    HANDLED,
    /// The request has left its queue without seats.
    REFUSED
  }

  SeatRequest(
      Flow flow,
      AccessRequest access,
      WorkEstimate work,
      @Nullable QueueAccount queue,
      long arrival,
      double arrivalEntitlement) {
    this.flow = flow;
    this.access = access;
    this.work = work;
    this.queue = queue;
    this.arrival = arrival;
    this.arrivalEntitlement = arrivalEntitlement;
  }

  boolean isWatch() {
    return access instanceof ResourceAccess resource && resource.verb().equals("watch");
  }

  State state() {
    return state;
  }

  /// Sets the final state and wakes the thread that waits for it.
  void decide(State decision, long now) {
    waitEnd = now;
    state = decision;
    Thread waiting = waiter;
    if (waiting != null) {
      LockSupport.unpark(waiting);
    }
  }

  /// Waits until the request has seats.
  ///
  /// @param nanos the longest time to wait
  /// @param isAbandoned whether the client has left
  /// @return false when the time is over, the client has left or the thread was interrupted before
  ///   that
  boolean await(long nanos, BooleanSupplier isAbandoned) {
    long begin = System.nanoTime();
    waiter = Thread.currentThread();
    while (state == State.WAITING) {
      long remaining = nanos - (System.nanoTime() - begin);
      if (remaining <= 0 || Thread.currentThread().isInterrupted() || isAbandoned.getAsBoolean()) {
        return false;
      }
      LockSupport.parkNanos(this, Math.min(remaining, CLIENT_CHECK_NANOS));
    }
    return state == State.HANDLED;
  }
}
