package io.binnacle.controllers.scheduler.framework;

import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.NodeSample;

/// One plugin's scores of the nodes for a certain pod.
@FunctionalInterface
public interface NodeScorer {
  /// The score of the best node.
  long MAX_SCORE = 100;

  /// Returns the score of a node. It may only be outside of 0 to [#MAX_SCORE] if [#normalize]
  /// scales the scores.
  long score(NodeInfo node);

  /// Returns the score of one node of the sample for which the scorer was created.
  default long score(NodeSample nodes, int index) {
    return score(nodes.get(index));
  }

  /// A scorer whose scores, before they are normalized, depend on nothing but its own value and the
  /// [NodeInfo]. The scores of equal scorers are cached, so it must be a record of the constraints
  /// that it reads, and must not hold the pod.
  interface Local extends NodeScorer {}

  /// Whether several threads may score nodes at once, and a score takes long enough for that to
  /// pay.
  default boolean scoresInParallel() {
    return false;
  }

  /// Brings the scores of all nodes into the range from 0 to [#MAX_SCORE], in place.
  default void normalize(long[] scores) {}

  /// Scales scores so that the largest becomes [#MAX_SCORE].
  static void scale(long[] scores) {
    long max = 0;
    for (long score : scores) {
      max = Math.max(max, score);
    }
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
