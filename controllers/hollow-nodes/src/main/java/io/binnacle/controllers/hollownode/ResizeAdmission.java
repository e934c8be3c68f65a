package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.common.pod.PodsByNode;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Pod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Decides whether a node has room for the resize of a pod. Thread-safe.
final class ResizeAdmission {
  private static final Indexer<Pod> NODE_IF_DEFERRED =
      new Indexer<>(Pod.TYPE, ResizeAdmission::nodeIfDeferred);

  private final PodsByNode pods;
  private final TypedInformer.Index<Pod> deferred;

  /// The pods whose granted resize the informer may not show yet, so that two workers do not give
  /// away the same room. Changed only while holding this.
  private final Map<ObjectKey, Pod> reserved = new ConcurrentHashMap<>();

  ResizeAdmission(TypedInformer<Pod> pods) {
    this.pods = new PodsByNode(pods);
    this.deferred = pods.index(NODE_IF_DEFERRED);
  }

  private static List<String> nodeIfDeferred(Pod pod) {
    return AllocatedResources.isDeferred(pod) ? List.of(pod.spec().nodeName()) : List.of();
  }

  /// Reserves room for the resources in the `spec` of a pod.
  ///
  /// @return what the node lacks; empty if the resize is granted
  synchronized Optional<String> reserve(Pod pod, ParsedNode node) {
    ObjectKey key = pod.key();
    List<Pod> others =
        pods.on(pod.spec().nodeName()).stream()
            .filter(other -> !other.key().equals(key) && AdmittedPods.isAdmitted(other))
            .map(other -> reserved.getOrDefault(other.key(), other))
            .toList();
    Pod resized = withoutGrants(pod);
    Optional<String> shortage =
        new PodAdmission(node, AdmittedPods.Usage.of(others))
            .checkResources(resized)
            .map(PodAdmission.Rejection::message);
    if (shortage.isEmpty()) {
      reserved.put(key, resized);
    }
    return shortage;
  }

  private static Pod withoutGrants(Pod pod) {
    return pod.withStatus(
        status ->
            status
                .withoutResources()
                .withContainerStatuses(List.of())
                .withInitContainerStatuses(List.of()));
  }

  /// Must be called when a pod's reconciliation begins: the informer then has the result of the
  /// previous one.
  void release(ObjectKey pod) {
    if (reserved.containsKey(pod)) {
      synchronized (this) {
        reserved.remove(pod);
      }
    }
  }

  /// Returns the pods that wait for room on a node.
  List<ObjectKey> deferredOn(String node) {
    return deferred.get(node).stream().map(Pod::key).toList();
  }
}
