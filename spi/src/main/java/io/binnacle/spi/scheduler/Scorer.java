package io.binnacle.spi.scheduler;

import io.binnacle.spi.SpiException;

/// Scores nodes for one pod. After [#normalizeScores], every score must be between 0 and
/// [#MAX_SCORE]; otherwise the pod's attempt fails.
@FunctionalInterface
public interface Scorer {
  /// The score of an ideal node.
  long MAX_SCORE = 100;

  /// Returns the score of a node. Higher is better.
  long score(NodeInfo node) throws SpiException;

  /// Changes the scores of all feasible nodes in place, for example to scale them. They are in the
  /// order of the nodes that [ScorePlugin#preScore] was given.
  default void normalizeScores(long[] scores) throws SpiException {}
}
