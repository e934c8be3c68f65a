package io.binnacle.controllers.scheduler.outoftree;

import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.framework.NodeScorer;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.scheduler.Scorer;

/// The scorer of a drop-in plugin for one pod.
final class ScorerAdapter implements NodeScorer {
  private final Scorer scorer;
  private final PluginCalls calls;

  ScorerAdapter(Scorer scorer, PluginCalls calls) {
    this.scorer = scorer;
    this.calls = calls;
  }

  @Override
  public long score(NodeInfo node) {
    return calls.call(
        "running Score plugins: plugin %s failed with", () -> scorer.score(new NodeView(node)));
  }

  @Override
  public void normalize(long[] scores) {
    calls.call(
        "running Normalize on Score plugins: plugin %s failed with",
        () -> {
          scorer.normalizeScores(scores);
          checkRange(scores);
          return scores;
        });
  }

  private static void checkRange(long[] scores) throws SpiException {
    for (long score : scores) {
      if (score < 0 || score > Scorer.MAX_SCORE) {
        throw new SpiException(
            ErrorKind.INTERNAL,
            "PLUGIN_DEFECT",
            "invalid score " + score + ", it must be in the range [0, 100] after normalizing");
      }
    }
  }
}
