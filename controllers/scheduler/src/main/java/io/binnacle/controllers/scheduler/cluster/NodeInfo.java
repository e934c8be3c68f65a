package io.binnacle.controllers.scheduler.cluster;

import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.common.pod.Resources;
import java.util.ArrayList;
import java.util.List;

/// A node together with the pods that are assigned to it. Immutable, so that plugins can try out
/// what happens if pods are added or removed.
///
/// @param requested the sum of what the pods request
/// @param nonZeroRequested the sum of their [PodInfo#nonZeroRequests]
public record NodeInfo(
    ParsedNode node, List<PodInfo> pods, Resources requested, Resources nonZeroRequested) {

  public static NodeInfo of(ParsedNode node, List<PodInfo> pods) {
    Resources requested = Resources.NONE;
    Resources nonZeroRequested = Resources.NONE;
    for (PodInfo pod : pods) {
      requested = requested.plus(pod.requests());
      nonZeroRequested = nonZeroRequested.plus(pod.nonZeroRequests());
    }
    return new NodeInfo(node, List.copyOf(pods), requested, nonZeroRequested);
  }

  public String name() {
    return node.name();
  }

  public NodeInfo with(ParsedNode updated) {
    return new NodeInfo(updated, pods, requested, nonZeroRequested);
  }

  public NodeInfo with(PodInfo pod) {
    List<PodInfo> more = new ArrayList<>(pods.size() + 1);
    more.addAll(pods);
    more.add(pod);
    return new NodeInfo(
        node,
        List.copyOf(more),
        requested.plus(pod.requests()),
        nonZeroRequested.plus(pod.nonZeroRequests()));
  }

  /// Returns the node without a pod; the node itself if it does not have the pod.
  public NodeInfo without(PodInfo pod) {
    List<PodInfo> fewer = new ArrayList<>(pods);
    for (int i = 0; i < fewer.size(); i++) {
      if (fewer.get(i).isSame(pod)) {
        PodInfo removed = fewer.remove(i);
        return new NodeInfo(
            node,
            List.copyOf(fewer),
            requested.minus(removed.requests()),
            nonZeroRequested.minus(removed.nonZeroRequests()));
      }
    }
    return this;
  }
}
