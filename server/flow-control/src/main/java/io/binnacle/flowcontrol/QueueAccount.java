package io.binnacle.flowcontrol;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;

/// The requests of a queue that is in use, and the work that it has had. Work is measured in
/// seat-seconds, and is booked once, when a request ends. Until then, it is estimated on demand.
/// Guarded by the lock of the level.
final class QueueAccount {
  private static final double NANOS_PER_SECOND = 1e9;
  private static final double WEIGHT_OF_LATEST = 0.25;

  final int index;

  /// The oldest first.
  private final SequencedSet<SeatRequest> waiting = new LinkedHashSet<>();

  private final Set<SeatRequest> handled = new LinkedHashSet<>();
  private double waitingWork;
  private int seatsInUse;

  /// The entitlement that ended requests have spent, or that has lapsed.
  private double booked;

  /// A moving average. With a constant, a flow of long requests could take all seats at once.
  private double usualSeconds = WorkEstimate.EXPECTED_SECONDS;

  QueueAccount(int index) {
    this.index = index;
  }

  SequencedSet<SeatRequest> waiting() {
    return waiting;
  }

  Set<SeatRequest> handled() {
    return handled;
  }

  double waitingWork() {
    return waitingWork;
  }

  /// The seats of the requests being handled, and of the consequences of earlier ones.
  int seatsInUse() {
    return seatsInUse;
  }

  void add(SeatRequest request) {
    waiting.add(request);
    waitingWork += request.work.total();
  }

  void remove(SeatRequest request) {
    waiting.remove(request);
    // Sums of floating-point numbers do not return to zero by themselves.
    waitingWork = waiting.isEmpty() ? 0 : waitingWork - request.work.total();
  }

  /// Adds a request that has got its seats, and returns the [#turn] that it had.
  double start(SeatRequest request, long now) {
    double unbooked = unbooked(now);
    booked = Math.max(booked, request.arrivalEntitlement - unbooked);
    handled.add(request);
    seatsInUse += request.work.maxSeats();
    return booked + unbooked;
  }

  void book(SeatRequest request, long now) {
    double seconds = secondsOf(request, now);
    handled.remove(request);
    booked += request.work.after(seconds);
    usualSeconds += WEIGHT_OF_LATEST * (seconds - usualSeconds);
  }

  void free(SeatRequest request) {
    seatsInUse -= request.work.maxSeats();
  }

  /// The work of the requests being handled. Each takes at least the usual time.
  double unbooked(long now) {
    double work = 0;
    for (SeatRequest request : handled) {
      work += request.work.after(Math.max(usualSeconds, secondsOf(request, now)));
    }
    return work;
  }

  /// The entitlement that is spent or has lapsed when the next request starts.
  double turn(long now) {
    double lapsed = waiting.isEmpty() ? 0 : waiting.getFirst().arrivalEntitlement;
    return Math.max(lapsed, booked + unbooked(now));
  }

  /// The entitlement that also pays for the oldest waiting request.
  double need(long now) {
    return turn(now) + waiting.getFirst().work.after(usualSeconds);
  }

  private static double secondsOf(SeatRequest request, long now) {
    return (now - request.waitEnd) / NANOS_PER_SECOND;
  }
}
