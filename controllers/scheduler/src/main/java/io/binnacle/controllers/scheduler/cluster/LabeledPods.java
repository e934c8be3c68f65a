package io.binnacle.controllers.scheduler.cluster;

import io.binnacle.spi.value.ObjectValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// Finds assigned pods by their namespaces and labels. Not thread-safe.
///
/// The pods of most workloads have equal labels, so the index has one entry for all of them.
final class LabeledPods {
  private final Map<Group, Map<String, PodInfo>> podsByGroup = new HashMap<>();
  private final LabelIndex<Group> groups = new LabelIndex<>();

  private record Group(String namespace, ObjectValue labels) {
    List<IndexKey> keys() {
      return IndexKey.ofPod(namespace, labels);
    }
  }

  void add(PodInfo pod) {
    podsByGroup
        .computeIfAbsent(
            new Group(pod.namespace(), pod.labels()),
            group -> {
              groups.add(group.keys(), group);
              return HashMap.newHashMap(1);
            })
        .put(pod.uid(), pod);
  }

  void remove(PodInfo pod) {
    Group group = new Group(pod.namespace(), pod.labels());
    Map<String, PodInfo> pods = podsOf(group);
    pods.remove(pod.uid());
    if (pods.isEmpty()) {
      podsByGroup.remove(group);
      groups.remove(group.keys(), group);
    }
  }

  private Map<String, PodInfo> podsOf(Group group) {
    return Objects.requireNonNull(podsByGroup.get(group));
  }

  /// Returns each pod once that all selectors select, and usually few others.
  Stream<PodInfo> candidates(List<PodSelector> selectors) {
    return groups
        .get(IndexKey.ofSelectors(selectors, groups::count))
        .flatMap(group -> podsOf(group).values().stream());
  }
}
