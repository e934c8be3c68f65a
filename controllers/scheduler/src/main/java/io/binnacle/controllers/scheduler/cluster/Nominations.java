package io.binnacle.controllers.scheduler.cluster;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/// The waiting pods with a nominated node, on which other pods are evicted for them. Not
/// thread-safe.
public final class Nominations {
  private final Map<String, String> nodesByUid = new HashMap<>();
  private final Map<String, Map<String, PodInfo>> podsByNode = new HashMap<>();

  /// Sets the nominated node of a pod.
  public void put(PodInfo pod, String node) {
    remove(pod.uid());
    nodesByUid.put(pod.uid(), node);
    podsByNode.computeIfAbsent(node, _ -> new LinkedHashMap<>()).put(pod.uid(), pod);
  }

  /// @return the pod, if it had a nominated node
  public Optional<PodInfo> remove(String uid) {
    String node = nodesByUid.remove(uid);
    if (node == null) {
      return Optional.empty();
    }
    Map<String, PodInfo> pods = Objects.requireNonNull(podsByNode.get(node));
    PodInfo removed = pods.remove(uid);
    if (pods.isEmpty()) {
      podsByNode.remove(node);
    }
    return Optional.ofNullable(removed);
  }

  public Optional<String> nodeOf(String uid) {
    return Optional.ofNullable(nodesByUid.get(uid));
  }

  /// Computes something as if some pods had no nominated nodes.
  public <T> T ignoring(List<PodInfo> pods, Supplier<T> computation) {
    List<PodInfo> removed = pods.stream().flatMap(pod -> remove(pod.uid()).stream()).toList();
    try {
      return computation.get();
    } finally {
      removed.forEach(pod -> put(pod, pod.nominatedNode()));
    }
  }

  /// Returns the names of the nominated nodes.
  public Collection<String> nodes() {
    return podsByNode.keySet();
  }

  /// Returns the pods that have a certain nominated node.
  public Collection<PodInfo> on(String node) {
    Map<String, PodInfo> pods = podsByNode.get(node);
    return pods == null ? List.of() : pods.values();
  }
}
