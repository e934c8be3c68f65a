package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.pod.Resources;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// How the `spec` of a container differs from what it was last started with or resized to.
///
/// @param pod the pod with its previous status
/// @param status the previous status of the container
record ContainerChange(ObjectValue pod, ObjectValue spec, ObjectValue status) {

  /// Returns the kubelet's message if the running container must be restarted.
  Optional<String> restartMessage() {
    String name = spec.text("name").orElse("");
    if (hasNewImage()) {
      return Optional.of(
          spec.hasTextAt("Always", "restartPolicy") && isInit()
              ? "Init container %s definition changed".formatted(name)
              : "Container %s definition changed, will be restarted".formatted(name));
    }
    boolean needsRestart =
        spec.objects("resizePolicy").stream()
            .filter(policy -> policy.hasTextAt("RestartContainer", "restartPolicy"))
            .anyMatch(policy -> isResized(policy.text("resourceName").orElse("")));
    return needsRestart
        ? Optional.of("Container %s resize requires restart".formatted(name))
        : Optional.empty();
  }

  /// Whether a container in a crash loop gets another try at once.
  boolean endsBackoff() {
    return hasNewImage() || isResized(Resources.CPU) || isResized(Resources.MEMORY);
  }

  private boolean isInit() {
    return pod.objects("spec", "initContainers").contains(spec);
  }

  private boolean hasNewImage() {
    return AllocatedResources.mayLagBehindSpec(pod)
        && !status.hasTextAt(ContainerImage.parse(spec.text("image").orElse("")).name(), "image");
  }

  private boolean isResized(String resource) {
    if (!AllocatedResources.mayLagBehindSpec(pod) || !status.has("resources")) {
      return false;
    }
    ObjectValue podSpec = pod.object("spec").orElse(ObjectValue.empty());
    ObjectValue podStatus = pod.object("status").filter(it -> it.has("resources")).orElse(podSpec);
    return amount(spec, "requests", resource) != amount(status, "requests", resource)
        || limit(spec, podSpec, resource) != limit(status, podStatus, resource);
  }

  /// A container without a limit has that of its pod.
  private static long limit(ObjectValue ofContainer, ObjectValue ofPod, String resource) {
    long own = amount(ofContainer, "limits", resource);
    return own > 0 ? own : amount(ofPod, "limits", resource);
  }

  private static long amount(ObjectValue owner, String field, String resource) {
    return Resources.of(ResourceList.at(owner, "resources", field)).get(resource);
  }
}
