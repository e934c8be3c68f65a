package io.binnacle.controllers.scheduler.framework;

import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import java.util.Arrays;

/// One plugin's scores of the nodes for a certain pod.
@FunctionalInterface
public interface NodeScorer {
  /// The score of the best node.
  long MAX_SCORE = 100;

  /// Returns the score of a node. It may only be outside of 0 to [#MAX_SCORE] if [#normalize]
  /// scales the scores.
  long score(NodeInfo node);

  /// Brings the scores of all nodes into the range from 0 to [#MAX_SCORE], in place.
  default void normalize(long[] scores) {}

  /// Scales scores so that the largest becomes [#MAX_SCORE].
  static void scale(long[] scores) {
    long max = Arrays.stream(scores).max().orElse(0);
    if (max > 0) {
      for (int i = 0; i < scores.length; i++) {
        scores[i] = MAX_SCORE * scores[i] / max;
      }
    }
  }

  /// Scales scores so that 0 becomes [#MAX_SCORE] and the largest becomes 0.
  static void scaleReversed(long[] scores) {
    scale(scores);
    for (int i = 0; i < scores.length; i++) {
      scores[i] = MAX_SCORE - scores[i];
    }
  }
}
