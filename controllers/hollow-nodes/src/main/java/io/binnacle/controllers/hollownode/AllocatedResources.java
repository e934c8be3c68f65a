package io.binnacle.controllers.hollownode;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.controllers.hollownode.kubelet.PodContainer;
import io.binnacle.controllers.hollownode.kubelet.PodContainer.Kind;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.kinds.pod.PodResources;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.Quantity;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.ContainerStatus;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodCondition;
import io.binnacle.views.core.v1.PodSpec;
import io.binnacle.views.core.v1.PodStatus;
import io.binnacle.views.core.v1.ResourceRequirements;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The resources that a node has granted to a pod. A kubelet keeps them in a file; a hollow node
/// has only the pod's status, which it shares with the other servers.
final class AllocatedResources {
  static final String PENDING = "PodResizePending";

  private AllocatedResources() {}

  /// Whether the `spec` may have changes that the node has not applied. Other differences from the
  /// status mean nothing: in a copy of a cluster, a real kubelet has written it.
  static boolean mayLagBehindSpec(Pod pod) {
    return pod.metadata().generation() > Math.max(1, pod.status().observedGeneration())
        || isDeferred(pod);
  }

  static boolean isDeferred(Pod pod) {
    return Conditions.find(pod, PENDING).isPresent();
  }

  /// Whether the `spec` has other resources than those granted.
  static boolean isResized(Pod pod) {
    return mayLagBehindSpec(pod)
        && (differ(pod.spec().resources(), pod.status().resources())
            || PodContainer.inStartOrder(pod).stream()
                .anyMatch(it -> differ(it.spec().resources(), it.status().resources())));
  }

  private static boolean differ(ResourceRequirements desired, ResourceRequirements granted) {
    return granted.isPresent()
        && !(areEqual(desired.requests(), granted.requests())
            && areEqual(desired.limits(), granted.limits()));
  }

  private static boolean areEqual(Map<String, Quantity> first, Map<String, Quantity> second) {
    return ResourceList.of(first).hasEqualQuantities(ResourceList.of(second));
  }

  /// Returns the pod with the granted resources in its `spec`.
  static Pod granted(Pod pod) {
    if (!isResized(pod)) {
      return pod;
    }
    PodSpec spec =
        pod.spec()
            .withInitContainers(granted(pod, Kind.INIT))
            .withContainers(granted(pod, Kind.MAIN));
    return pod.withSpec(
        pod.status().resources().toOptional().map(spec::withResources).orElse(spec));
  }

  private static List<Container> granted(Pod pod, Kind kind) {
    return PodContainer.of(pod, kind).stream()
        .map(
            it ->
                it.status()
                    .resources()
                    .toOptional()
                    .map(it.spec()::withResources)
                    .orElse(it.spec()))
        .toList();
  }

  /// Returns the status of a container with the resources of its `spec`. Even if they are empty:
  /// the API server takes their absence to mean that the node cannot resize.
  static ContainerStatus ofContainer(Container spec, ContainerStatus status) {
    ResourceRequirements resources = ResourceRequirements.of(spec.resources().json());
    return status.withResources(resources).withAllocatedResources(resources.requests());
  }

  /// Returns the status of a pod with its pod-level resources, if it has any that can be resized.
  static PodStatus ofPod(Pod pod, PodStatus status, KubernetesFeatures features) {
    ResourceRequirements resources = pod.spec().resources();
    if (resources.json().isEmpty()
        || !FeatureGate.IN_PLACE_POD_LEVEL_RESOURCES_VERTICAL_SCALING.isEnabledIn(features)) {
      return status.withoutResources().withAllocatedResources(Map.of());
    }
    return status
        .withResources(resources)
        .withAllocatedResources(
            PodResources.onNode(pod.json().without("status")).requests().byName());
  }

  /// Returns the pod with the condition that its resize is deferred, or without it.
  ///
  /// @param shortage why the resize is deferred; empty if it is not
  static Pod withCondition(Pod pod, Optional<String> shortage, Instant now) {
    if (shortage.isEmpty()) {
      return Conditions.without(pod, PENDING);
    }
    var deferred =
        new PodCondition()
            .withType(PENDING)
            .withStatus(Conditions.TRUE)
            .withReason("Deferred")
            .withMessage(shortage.get())
            .withObservedGeneration(pod.metadata().generation());
    return Conditions.with(pod, deferred, now);
  }
}
