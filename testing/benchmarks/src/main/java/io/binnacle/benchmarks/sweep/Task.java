package io.binnacle.benchmarks.sweep;

import java.util.Optional;

/// One row of the sweep.
///
/// @param size the amount of work of a small trial; a large one has ten times as much
/// @param reads the objects that the task only reads, which its trials share
/// @param prepare runs before the measurement
record Task(String name, int size, Optional<Fixture> reads, Step prepare, Step run) {
  static final Step NOTHING = _ -> {};

  interface Step {
    void run(Trial trial) throws Exception;
  }

  /// The contents of a namespace, created once for each size.
  record Fixture(String name, Step create) {}

  static Task reading(String name, int size, Fixture fixture, Step run) {
    return new Task(name, size, Optional.of(fixture), NOTHING, run);
  }

  static Task writing(String name, int size, Step run) {
    return writing(name, size, NOTHING, run);
  }

  static Task writing(String name, int size, Step prepare, Step run) {
    return new Task(name, size, Optional.empty(), prepare, run);
  }
}
