package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Node;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.controllers.pod.PodsByNode;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// Decides whether a node has room for the resize of a pod. Thread-safe.
final class ResizeAdmission {
  private static final Function<ObjectValue, List<String>> NODE_IF_DEFERRED =
      ResizeAdmission::nodeIfDeferred;

  private final PodsByNode pods;
  private final Informer.Index deferred;

  /// The pods whose granted resize the informer may not show yet, so that two workers do not give
  /// away the same room. Changed only while holding this.
  private final Map<ObjectKey, ObjectValue> reserved = new ConcurrentHashMap<>();

  ResizeAdmission(Informer pods) {
    this.pods = new PodsByNode(pods);
    this.deferred = pods.index(NODE_IF_DEFERRED);
  }

  private static List<String> nodeIfDeferred(ObjectValue pod) {
    return AllocatedResources.isDeferred(pod) ? List.of(Pods.node(pod)) : List.of();
  }

  /// Reserves room for the resources in the `spec` of a pod.
  ///
  /// @return what the node lacks; empty if the resize is granted
  synchronized Optional<String> reserve(ObjectValue pod, Node node) {
    ObjectKey key = ObjectMeta.key(pod);
    List<ObjectValue> others =
        pods.on(Pods.node(pod)).stream()
            .filter(other -> !ObjectMeta.key(other).equals(key) && AdmittedPods.isAdmitted(other))
            .map(other -> reserved.getOrDefault(ObjectMeta.key(other), other))
            .toList();
    ObjectValue resized = withoutGrants(pod);
    Optional<String> shortage =
        new PodAdmission(node, AdmittedPods.Usage.of(others))
            .checkResources(resized)
            .map(PodAdmission.Rejection::message);
    if (shortage.isEmpty()) {
      reserved.put(key, resized);
    }
    return shortage;
  }

  private static ObjectValue withoutGrants(ObjectValue pod) {
    return pod.withoutAt("status", "resources")
        .withoutAt("status", "containerStatuses")
        .withoutAt("status", "initContainerStatuses");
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
    return deferred.get(node).stream().map(ObjectMeta::key).toList();
  }
}
