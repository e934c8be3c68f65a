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
  private final Map<Labels, Group> byLabels = new HashMap<>();
  private final LabelIndex<Group> groups = new LabelIndex<>();

  private record Labels(String namespace, ObjectValue labels) {
    List<IndexKey> keys() {
      return IndexKey.ofPod(namespace, labels);
    }
  }

  private static final class Group {
    private final Map<String, PodInfo> byUid = HashMap.newHashMap(1);
  }

  void add(PodInfo pod) {
    byLabels
        .computeIfAbsent(new Labels(pod.namespace(), pod.labels()), this::addToIndex)
        .byUid
        .put(pod.uid(), pod);
  }

  private Group addToIndex(Labels labels) {
    Group group = new Group();
    groups.add(labels.keys(), group);
    return group;
  }

  void remove(PodInfo pod) {
    Labels labels = new Labels(pod.namespace(), pod.labels());
    Group group = Objects.requireNonNull(byLabels.get(labels));
    group.byUid.remove(pod.uid());
    if (group.byUid.isEmpty()) {
      byLabels.remove(labels);
      groups.remove(labels.keys(), group);
    }
  }

  /// Returns each pod once that all selectors select, and usually few others.
  Stream<PodInfo> candidates(List<PodSelector> selectors) {
    return groups
        .get(IndexKey.ofSelectors(selectors, groups::count))
        .flatMap(group -> group.byUid.values().stream());
  }
}
