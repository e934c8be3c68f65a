package io.binnacle.controllers.nodettl;

import java.util.stream.Stream;

/// How long kubelets may cache Secrets and ConfigMaps: the longer, the more nodes there are, so
/// that their requests stay few. The ranges overlap, so that the time does not change whenever the
/// number of nodes varies a little.
enum KubeletCacheTtl {
  NONE(0, 100, 0),
  SHORT(90, 500, 15),
  MEDIUM(450, 1000, 30),
  LONG(900, 2000, 60),
  LONGEST(1800, Integer.MAX_VALUE, 300);

  /// With fewer nodes, a shorter time applies.
  private final int minNodes;

  /// With more nodes, a longer time applies.
  private final int maxNodes;

  private final int seconds;

  KubeletCacheTtl(int minNodes, int maxNodes, int seconds) {
    this.minNodes = minNodes;
    this.maxNodes = maxNodes;
    this.seconds = seconds;
  }

  int seconds() {
    return seconds;
  }

  /// Returns the time for a new number of nodes: this one, unless the number has left its range.
  KubeletCacheTtl next(int nodes) {
    if (nodes > maxNodes) {
      return Stream.of(values()).filter(time -> nodes <= time.maxNodes).findFirst().orElse(this);
    }
    if (nodes < minNodes) {
      return Stream.of(values())
          .filter(time -> nodes >= time.minNodes)
          .reduce(this, (_, longer) -> longer);
    }
    return this;
  }
}
