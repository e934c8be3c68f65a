package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.Conditions.Condition;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.kinds.pod.PodResources;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The resources that a node has granted to a pod. A kubelet keeps them in a file; a hollow node
/// has only the pod's status, which it shares with the other servers.
final class AllocatedResources {
  static final String PENDING = "PodResizePending";
  private static final String RESOURCES = "resources";

  private AllocatedResources() {}

  /// Whether the `spec` may have changes that the node has not applied. Other differences from the
  /// status mean nothing: in a copy of a cluster, a real kubelet has written it.
  static boolean mayLagBehindSpec(ObjectValue pod) {
    return ObjectMeta.generation(pod) > pod.integer("status", "observedGeneration").orElse(1L)
        || isDeferred(pod);
  }

  static boolean isDeferred(ObjectValue pod) {
    return Conditions.find(pod, PENDING).isPresent();
  }

  /// Whether the `spec` has other resources than those granted.
  static boolean isResized(ObjectValue pod) {
    return mayLagBehindSpec(pod)
        && (differ(pod.object("spec", RESOURCES), pod.object("status", RESOURCES))
            || ContainerState.of(pod).stream()
                .anyMatch(
                    it -> differ(it.spec().object(RESOURCES), it.status().object(RESOURCES))));
  }

  private static boolean differ(Optional<ObjectValue> desired, Optional<ObjectValue> granted) {
    return granted.isPresent()
        && !Stream.of("requests", "limits")
            .allMatch(
                field ->
                    ResourceList.at(desired.orElse(ObjectValue.empty()), field)
                        .hasEqualQuantities(ResourceList.at(granted.get(), field)));
  }

  /// Returns the pod with the granted resources in its `spec`.
  static ObjectValue granted(ObjectValue pod) {
    if (!isResized(pod)) {
      return pod;
    }
    ObjectValue spec =
        withResourcesOf(pod.object("status").orElseThrow(), pod.object("spec").orElseThrow());
    for (String kind : List.of("initContainer", "container")) {
      List<Value> containers =
          ContainerState.of(pod).stream()
              .filter(container -> container.statuses().equals(kind + "Statuses"))
              .<Value>map(container -> withResourcesOf(container.status(), container.spec()))
              .toList();
      spec = containers.isEmpty() ? spec : spec.with(kind + "s", new ListValue(containers));
    }
    return pod.with("spec", spec);
  }

  private static ObjectValue withResourcesOf(ObjectValue status, ObjectValue spec) {
    return status.object(RESOURCES).map(granted -> spec.with(RESOURCES, granted)).orElse(spec);
  }

  /// Returns the status of a container with the resources of its `spec`. Even if they are empty:
  /// the API server takes their absence to mean that the node cannot resize.
  static ObjectValue ofContainer(ObjectValue spec, ObjectValue status) {
    ObjectValue resources = spec.object(RESOURCES).orElse(ObjectValue.empty());
    return withRequests(
        status.with(RESOURCES, resources),
        resources.object("requests").orElse(ObjectValue.empty()));
  }

  /// Returns the status of a pod with its pod-level resources, if it has any.
  static ObjectValue ofPod(ObjectValue pod, ObjectValue status) {
    Optional<ObjectValue> resources = pod.object("spec", RESOURCES).filter(it -> !it.isEmpty());
    if (resources.isEmpty()) {
      return status.without(RESOURCES).without("allocatedResources");
    }
    return withRequests(
        status.with(RESOURCES, resources.get()),
        PodResources.onNode(pod.without("status")).requests().toValue());
  }

  private static ObjectValue withRequests(ObjectValue status, ObjectValue requests) {
    return requests.isEmpty()
        ? status.without("allocatedResources")
        : status.with("allocatedResources", requests);
  }

  /// Returns the pod with the condition that its resize is deferred, or without it.
  ///
  /// @param shortage why the resize is deferred; empty if it is not
  static ObjectValue withCondition(ObjectValue pod, Optional<String> shortage, Instant now) {
    if (shortage.isEmpty()) {
      return Conditions.without(pod, PENDING);
    }
    ObjectValue deferred =
        Conditions.with(pod, new Condition(PENDING, "True", "Deferred", shortage.get()), now);
    Value generation = Value.of(ObjectMeta.generation(pod));
    List<Value> conditions =
        deferred.objects("status", "conditions").stream()
            .<Value>map(
                it ->
                    it.hasTextAt(PENDING, "type") ? it.with("observedGeneration", generation) : it)
            .toList();
    return deferred.withAt(new ListValue(conditions), "status", "conditions");
  }
}
