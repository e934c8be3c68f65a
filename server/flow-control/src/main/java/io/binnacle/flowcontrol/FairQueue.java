package io.binnacle.flowcontrol;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;

/// One queue of a priority level, with the requests that came out of it and are being handled.
/// Guarded by the lock of the level.
final class FairQueue {
  private static final double NANOS_PER_SECOND = 1e9;
  private static final double WEIGHT_OF_LATEST = 0.25;

  private final Deque<SeatRequest> waiting = new ArrayDeque<>();
  private final Set<SeatRequest> handled = new LinkedHashSet<>();
  private double waitingWork;
  private double nextTurn;

  /// The seats of the requests being handled, without those of consequences.
  private int handledSeats;

  /// The work with which the queue was charged for these requests, in seat-seconds.
  private double handledWork;

  /// How long the queue's requests take on average, the latest most of all.
  private double expectedSeconds = WorkEstimate.EXPECTED_SECONDS;

  /// The sum of the starts of these requests, each times its seats. It may overflow: only its
  /// difference to other times counts.
  private long sumOfStarts;

  /// The position among the queues of the level.
  int index;

  /// The seats of the requests being handled, and of the consequences of earlier ones.
  int seatsInUse;

  FairQueue(int index) {
    this.index = index;
  }

  boolean isIdle() {
    return waiting.isEmpty() && handled.isEmpty();
  }

  /// The waiting requests, the oldest first.
  Deque<SeatRequest> waiting() {
    return waiting;
  }

  Set<SeatRequest> handled() {
    return handled;
  }

  /// The work of the waiting requests, in seat-seconds.
  double waitingWork() {
    return waitingWork;
  }

  /// The progress of all queues at which the oldest request may start.
  double nextTurn() {
    return nextTurn;
  }

  /// As [#nextTurn], without what the queue was charged for the requests being handled.
  double discountedNextTurn() {
    return nextTurn - handledWork;
  }

  /// The progress of all queues at which the work of the oldest request would be done. What the
  /// queue's other requests have taken beyond their estimates counts already: otherwise a flow of
  /// long requests would get one turn after the other until the first of them ends.
  double nextEnd(long now) {
    double taken = (handledSeats * now - sumOfStarts) / NANOS_PER_SECOND;
    return nextTurn + Math.max(0, taken - handledWork) + expectedWork(waiting.getFirst());
  }

  private double expectedWork(SeatRequest request) {
    return request.work.seats() * expectedSeconds + request.work.finalWork();
  }

  void add(SeatRequest request, double progress) {
    if (isIdle()) {
      nextTurn = progress;
      // The next requests may be of another flow.
      expectedSeconds = WorkEstimate.EXPECTED_SECONDS;
    }
    waiting.add(request);
    waitingWork += request.work.total();
    boundNextTurn();
  }

  /// Removes a request that waits no longer.
  void remove(SeatRequest request) {
    waiting.remove(request);
    waitingWork = waiting.isEmpty() ? 0 : waitingWork - request.work.total();
    boundNextTurn();
  }

  /// Charges the queue with the expected work of a request that was removed to be handled.
  void start(SeatRequest request, long now) {
    handled.add(request);
    handledSeats += request.work.seats();
    sumOfStarts += request.work.seats() * now;
    request.expectedWork = expectedWork(request);
    handledWork += request.expectedWork;
    nextTurn += request.expectedWork;
    boundNextTurn();
  }

  /// Charges the queue with the difference between the actual and the expected work.
  void end(SeatRequest request, long nanos) {
    handled.remove(request);
    handledSeats -= request.work.seats();
    sumOfStarts -= request.work.seats() * request.waitEnd;
    // Sums of floating-point numbers do not return to zero by themselves.
    handledWork = handled.isEmpty() ? 0 : handledWork - request.expectedWork;
    double seconds = nanos / NANOS_PER_SECOND;
    nextTurn += request.work.seats() * seconds + request.work.finalWork() - request.expectedWork;
    expectedSeconds += (seconds - expectedSeconds) * WEIGHT_OF_LATEST;
    boundNextTurn();
  }

  /// No request has its turn before its arrival: a queue must not save up turns while it has little
  /// to send.
  private void boundNextTurn() {
    SeatRequest oldest = waiting.peekFirst();
    if (oldest != null) {
      nextTurn = Math.max(nextTurn, oldest.arrivalProgress);
    }
  }
}
