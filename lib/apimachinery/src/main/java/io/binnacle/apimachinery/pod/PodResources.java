package io.binnacle.apimachinery.pod;

import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;
import java.util.Set;

/// Computes the effective requests and limits of a pod, as upstream's `PodRequests` and `PodLimits`
/// do: the sum of its containers and sidecars, or an init container with the sidecars before it,
/// whichever is more. Resources at pod level take precedence.
///
/// @param pod the pod
/// @param forQuota whether to compute the resources that a quota counts, which include the
///   overhead, pod-level huge pages, and the resources in container statuses
public record PodResources(ObjectValue pod, boolean forQuota) {
  private static final String HUGE_PAGES = "hugepages-";
  private static final Set<String> CPU_AND_MEMORY = Set.of("cpu", "memory");

  public static PodResources of(ObjectValue pod) {
    return new PodResources(pod, /* forQuota= */ false);
  }

  public static PodResources forQuota(ObjectValue pod) {
    return new PodResources(pod, /* forQuota= */ true);
  }

  /// Whether a pod has the QoS class BestEffort.
  public static boolean isBestEffort(ObjectValue pod) {
    Optional<String> qosClass = pod.text("status", "qosClass").filter(name -> !name.isEmpty());
    if (qosClass.isPresent()) {
      return qosClass.get().equals("BestEffort");
    }
    PodResources podResources = PodResources.of(pod);
    ResourceList computeResources = podResources.requests().plus(podResources.limits());
    return computeResources.only(CPU_AND_MEMORY).withoutZeros().isEmpty();
  }

  /// The effective requests.
  public ResourceList requests() {
    ResourceList sum = containerResources("requests");
    ResourceList podLevel = podLevel("requests");
    if (!podLevel.isEmpty()) {
      sum = sum.withOverrides(podLevel);
    }
    return forQuota ? sum.plus(ResourceList.at(pod, "spec", "overhead")) : sum;
  }

  /// The effective limits. Overhead is only added to resources that have a limit.
  public ResourceList limits() {
    ResourceList sum = containerResources("limits");
    ResourceList podLevel = podLevel("limits");
    if (!podLevel.isEmpty()) {
      sum = sum.withOverrides(podLevel);
    }
    return forQuota
        ? sum.plus(ResourceList.at(pod, "spec", "overhead").only(sum.withoutZeros().names()))
        : sum;
  }

  /// Whether the pod has resources at pod level.
  public boolean hasPodLevelResources() {
    return !podLevel("requests").isEmpty() || !podLevel("limits").isEmpty();
  }

  /// Returns the resources at pod level.
  ///
  /// @param field `requests` or `limits`
  private ResourceList podLevel(String field) {
    ResourceList declared = ResourceList.at(pod, "spec", "resources", field);
    return declared.only(
        declared.names().stream()
            .filter(
                name -> CPU_AND_MEMORY.contains(name) || (forQuota && name.startsWith(HUGE_PAGES)))
            .toList());
  }

  /// Returns the resources of all containers together, without those at pod level.
  ///
  /// @param field `requests` or `limits`
  private ResourceList containerResources(String field) {
    ResourceList sum = ResourceList.none();
    for (ObjectValue container : pod.objects("spec", "containers")) {
      sum = sum.plus(resourcesOf(container, "containerStatuses", field));
    }
    ResourceList sidecars = ResourceList.none();
    ResourceList maxOfInit = ResourceList.none();
    for (ObjectValue container : pod.objects("spec", "initContainers")) {
      ResourceList withSidecars;
      if (isSidecar(container)) {
        ResourceList own = resourcesOf(container, "initContainerStatuses", field);
        sum = sum.plus(own);
        sidecars = sidecars.plus(own);
        withSidecars = sidecars;
      } else {
        withSidecars = ResourceList.at(container, "resources", field).plus(sidecars);
      }
      maxOfInit = maxOfInit.max(withSidecars);
    }
    return sum.max(maxOfInit);
  }

  private static boolean isSidecar(ObjectValue container) {
    return container.hasTextAt("Always", "restartPolicy");
  }

  /// Returns the resources of a container. During a resize, they are the greater of the old and the
  /// new quantity of each resource.
  private ResourceList resourcesOf(ObjectValue container, String statuses, String field) {
    ResourceList desired = ResourceList.at(container, "resources", field);
    Optional<ObjectValue> status = forQuota ? status(container, statuses) : Optional.empty();
    if (status.isEmpty() || status.get().object("resources").isEmpty()) {
      return desired;
    }
    ResourceList actual = ResourceList.at(status.get(), "resources", field);
    ResourceList current =
        field.equals("requests")
            ? actual.max(ResourceList.at(status.get(), "allocatedResources"))
            : actual;
    return isResizeInfeasible() ? current : desired.max(current);
  }

  private Optional<ObjectValue> status(ObjectValue container, String statuses) {
    return pod.objects("status", statuses).stream()
        .filter(status -> status.text("name").equals(container.text("name")))
        .findFirst();
  }

  /// Whether the node rejected a resize for good.
  private boolean isResizeInfeasible() {
    return pod.objects("status", "conditions").stream()
        .filter(condition -> condition.hasTextAt("PodResizePending", "type"))
        .findFirst()
        .filter(condition -> condition.hasTextAt("Infeasible", "reason"))
        .isPresent();
  }
}
