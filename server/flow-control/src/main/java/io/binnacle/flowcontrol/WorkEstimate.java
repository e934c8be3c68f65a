package io.binnacle.flowcontrol;

/// The work that a request is expected to cause.
///
/// @param seats the seats that it takes while it is handled
/// @param finalSeats the seats that its consequences take afterwards, such as watch events
/// @param finalNanos how long they take them
record WorkEstimate(int seats, int finalSeats, long finalNanos) {
  /// How long a request is expected to take as long as nothing is known, in seconds.
  static final double EXPECTED_SECONDS = 0.003;

  private static final double NANOS_PER_SECOND = 1e9;

  static WorkEstimate ofSeats(int seats) {
    return new WorkEstimate(seats, 0, 0);
  }

  /// The seats that the request takes from its beginning to the end of its consequences.
  int maxSeats() {
    return Math.max(seats, finalSeats);
  }

  /// The expected work in seat-seconds.
  double total() {
    return after(EXPECTED_SECONDS);
  }

  /// The work in seat-seconds if the request is handled for so long.
  double after(double seconds) {
    return seats * seconds + finalWork();
  }

  /// The work of the consequences in seat-seconds.
  double finalWork() {
    return finalSeats * (finalNanos / NANOS_PER_SECOND);
  }

  /// Returns the same work for a level that has fewer seats: the consequences then last longer.
  WorkEstimate within(int limit) {
    if (finalSeats <= limit || limit <= 0) {
      return this;
    }
    return new WorkEstimate(seats, limit, Math.round(finalWork() / limit * NANOS_PER_SECOND));
  }
}
