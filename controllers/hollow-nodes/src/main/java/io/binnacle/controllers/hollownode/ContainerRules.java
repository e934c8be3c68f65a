package io.binnacle.controllers.hollownode;

import io.binnacle.kinds.localprocess.LocalProcess;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;

/// The simulated behavior of a container, which the annotations in [PodRules] determine.
///
/// @param waitingReason why the container never starts; empty if it starts
/// @param readyDelay empty if it never becomes ready
/// @param duration empty if it runs forever
/// @param exitReason replaces `Error` after a run that has failed by itself
record ContainerRules(
    Optional<String> waitingReason,
    String waitingMessage,
    Optional<Duration> readyDelay,
    Optional<Duration> duration,
    int exitCode,
    Optional<String> exitReason,
    String exitMessage,
    Optional<Double> failureProbability,
    Duration terminationDelay) {

  /// Returns the rules of a container that a running local process replaces.
  static ContainerRules of(LocalProcess process) {
    return new ContainerRules(
        Optional.empty(),
        "",
        Optional.of(Duration.ZERO).filter(_ -> process.ready()),
        Optional.empty(),
        0,
        Optional.empty(),
        "",
        Optional.empty(),
        Duration.ZERO);
  }

  /// Returns the exit code of a run that ends by itself.
  ///
  /// @param seed identifies the run: the same run always ends in the same way
  int exitCodeOf(long seed) {
    if (failureProbability.isEmpty()) {
      return exitCode;
    }
    boolean fails = new SplittableRandom(seed).nextDouble() < failureProbability.get();
    return fails ? Math.max(exitCode, 1) : 0;
  }

  /// Returns the exit code after a request to terminate: 0 if the container would run forever, as a
  /// service does; 143, for SIGTERM, if it has not finished its work.
  int exitCodeOfTermination() {
    return duration.isPresent() ? 143 : 0;
  }
}
