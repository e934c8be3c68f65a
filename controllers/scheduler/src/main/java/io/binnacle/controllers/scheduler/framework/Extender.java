package io.binnacle.controllers.scheduler.framework;

import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.spi.SpiException;
import java.util.List;
import java.util.Map;

/// A service that takes part in scheduling. Thread-safe; its calls block.
public interface Extender {
  /// The name for logs.
  String name();

  /// Whether scheduling continues without the extender if a call fails.
  boolean isIgnorable();

  /// Whether the extender implements a verb and is interested in the pod.
  boolean handles(Verb verb, PodInfo pod);

  Filtered filter(PodInfo pod, List<NodeInfo> nodes) throws SpiException;

  /// Returns scores by node name, weighted and on the scale of the plugins' scores.
  Map<String, Long> prioritize(PodInfo pod, List<NodeInfo> nodes) throws SpiException;

  /// Returns the candidates that the extender accepts, possibly with other victims or with none.
  List<Victims> preempt(PodInfo pod, List<Victims> candidates, Cluster cluster) throws SpiException;

  void bind(PodInfo pod, String node) throws SpiException;

  /// The calls that an extender can implement.
  enum Verb {
    FILTER,
    PRIORITIZE,
    PREEMPT,
    BIND
  }

  /// @param nodes the nodes that passed
  /// @param rejections the reasons by node name; an extender need not give one for every node
  record Filtered(List<NodeInfo> nodes, Map<String, Rejection> rejections) {}
}
