package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.common.pod.Resources;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.model.Quantity;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.ContainerStatus;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.ResourceRequirements;
import java.util.Map;
import java.util.Optional;

/// How the `spec` of a container differs from what it was last started with or resized to.
///
/// @param pod the pod with its previous status
/// @param status the previous status of the container
record ContainerChange(Pod pod, Container spec, ContainerStatus status) {

  /// Returns the kubelet's message if the running container must be restarted.
  Optional<String> restartMessage() {
    String name = spec.name();
    if (hasNewImage()) {
      return Optional.of(
          Pods.isSidecar(spec) && isInit()
              ? "Init container %s definition changed".formatted(name)
              : "Container %s definition changed, will be restarted".formatted(name));
    }
    boolean needsRestart =
        spec.resizePolicy().stream()
            .filter(policy -> policy.restartPolicy().equals("RestartContainer"))
            .anyMatch(policy -> isResized(policy.resourceName()));
    return needsRestart
        ? Optional.of("Container %s resize requires restart".formatted(name))
        : Optional.empty();
  }

  /// Whether a container in a crash loop gets another try at once.
  boolean endsBackoff() {
    return hasNewImage() || isResized(Resources.CPU) || isResized(Resources.MEMORY);
  }

  private boolean isInit() {
    return pod.spec().initContainers().contains(spec);
  }

  private boolean hasNewImage() {
    return AllocatedResources.mayLagBehindSpec(pod)
        && !status.image().equals(ContainerImage.parse(spec.image()).name());
  }

  private boolean isResized(String resource) {
    if (!AllocatedResources.mayLagBehindSpec(pod) || !status.resources().isPresent()) {
      return false;
    }
    ResourceRequirements ofPod = pod.spec().resources();
    ResourceRequirements grantedToPod = pod.status().resources().toOptional().orElse(ofPod);
    return amount(spec.resources().requests(), resource)
            != amount(status.resources().requests(), resource)
        || limit(spec.resources(), ofPod, resource)
            != limit(status.resources(), grantedToPod, resource);
  }

  /// A container without a limit has that of its pod.
  private static long limit(
      ResourceRequirements ofContainer, ResourceRequirements ofPod, String resource) {
    long own = amount(ofContainer.limits(), resource);
    return own > 0 ? own : amount(ofPod.limits(), resource);
  }

  private static long amount(Map<String, Quantity> quantities, String resource) {
    return Resources.of(ResourceList.of(quantities)).get(resource);
  }
}
