package io.binnacle.controllers.autoscaler;

/// The direction in which a number of replicas changes, or must change.
enum Trend {
  DOWN,
  STEADY,
  UP;

  /// Returns where `value` lies compared with `reference`.
  static Trend of(double value, double reference) {
    if (value > reference) {
      return UP;
    }
    return value < reference ? DOWN : STEADY;
  }

  boolean opposes(Trend other) {
    return this != other && this != STEADY && other != STEADY;
  }
}
