package io.binnacle.controllers.scheduler.framework;

import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// A function from the utilization of a resource to a score.
///
/// @param points at least one, in rising order of utilization; scores between two points are
///   interpolated
public record UtilizationShape(List<Point> points) {

  private static final int PERCENT = 100;

  /// The largest score in a configuration.
  private static final long MAX_CONFIGURED_SCORE = 10;

  public static final UtilizationShape PREFERS_FREE = line(NodeScorer.MAX_SCORE, 0);
  public static final UtilizationShape PREFERS_USED = line(0, NodeScorer.MAX_SCORE);

  /// @param utilization in percent
  public record Point(long utilization, long score) {}

  /// Parses the items of a `shape` in a KubeSchedulerConfiguration.
  public static UtilizationShape of(List<ObjectValue> shape) {
    return new UtilizationShape(
        shape.stream()
            .map(
                point ->
                    new Point(
                        point.integer("utilization").orElse(0L).intValue(),
                        point.integer("score").orElse(0L).intValue()
                            * (NodeScorer.MAX_SCORE / MAX_CONFIGURED_SCORE)))
            .toList());
  }

  private static UtilizationShape line(long first, long last) {
    return new UtilizationShape(List.of(new Point(0, first), new Point(PERCENT, last)));
  }

  /// Returns the score of a resource. One without capacity counts as full.
  public long score(long used, long capacity) {
    long utilization = used >= capacity ? PERCENT : used * PERCENT / capacity;
    Point before = points.getFirst();
    for (Point point : points) {
      if (utilization <= point.utilization()) {
        long width = point.utilization() - before.utilization();
        return width == 0
            ? point.score()
            : before.score()
                + (point.score() - before.score()) * (utilization - before.utilization()) / width;
      }
      before = point;
    }
    return before.score();
  }
}
