package io.binnacle.kinds.pod;

import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Computes the effective requests and limits of a pod, as upstream's `PodRequests` and `PodLimits`
/// do: the sum of its containers and sidecars, or an init container with the sidecars before it,
/// whichever is more. Resources at pod level take precedence. Immutable.
public final class PodResources {
  private static final String REQUESTS = "requests";
  private static final String LIMITS = "limits";
  private static final String HUGE_PAGES = "hugepages-";
  private static final Set<String> CPU_AND_MEMORY = Set.of("cpu", "memory");

  /// The combinations of upstream's `PodResourcesOptions` that Kubernetes uses.
  private enum Purpose {
    SPEC,
    QUOTA,
    NODE
  }

  private final ObjectValue pod;
  private final Purpose purpose;

  private PodResources(ObjectValue pod, Purpose purpose) {
    this.pod = pod;
    this.purpose = purpose;
  }

  /// The resources in the pod's spec, without overhead and pod-level huge pages.
  public static PodResources of(ObjectValue pod) {
    return new PodResources(pod, Purpose.SPEC);
  }

  /// The resources that a quota counts, which include the overhead, pod-level huge pages, and the
  /// resources in container statuses.
  public static PodResources forQuota(ObjectValue pod) {
    return new PodResources(pod, Purpose.QUOTA);
  }

  /// The resources that the scheduler and kubelets count: those of [#forQuota], and the pod-level
  /// resources in the status.
  public static PodResources onNode(ObjectValue pod) {
    return new PodResources(pod, Purpose.NODE);
  }

  /// Returns the resources of all containers in a pod spec together.
  ///
  /// @param field `requests` or `limits`
  public static ResourceList ofContainers(ObjectValue spec, String field) {
    return aggregate(spec, container -> ResourceList.at(container, "resources", field));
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
    return requests(ResourceList.none());
  }

  /// The effective requests, with `defaults` for each container that does not request them.
  public ResourceList requests(ResourceList defaults) {
    return withoutOverhead(REQUESTS, defaults).plus(overhead());
  }

  /// The effective limits. Overhead is only added to resources that have a limit.
  public ResourceList limits() {
    ResourceList limits = withoutOverhead(LIMITS, ResourceList.none());
    return limits.plus(overhead().only(limits.withoutZeros().names()));
  }

  /// Whether the pod has resources at pod level.
  public boolean hasPodLevelResources() {
    return !podLevel(REQUESTS).isEmpty() || !podLevel(LIMITS).isEmpty();
  }

  private ResourceList overhead() {
    return purpose == Purpose.SPEC ? ResourceList.none() : ResourceList.at(pod, "spec", "overhead");
  }

  private ResourceList withoutOverhead(String field, ResourceList defaults) {
    ResourceList total =
        aggregate(
            pod.object("spec").orElse(ObjectValue.empty()),
            container -> defaults.withOverrides(ofContainer(container, field)));
    ResourceList declared = podLevel(field);
    Optional<ObjectValue> status =
        purpose == Purpose.NODE ? pod.object("status") : Optional.empty();
    for (String name : declared.names()) {
      total = total.with(name, duringResize(declared, status, field).quantity(name));
    }
    return total;
  }

  private ResourceList podLevel(String field) {
    ResourceList declared = ResourceList.at(pod, "spec", "resources", field);
    return declared.only(declared.names().stream().filter(this::countsAtPodLevel).toList());
  }

  private boolean countsAtPodLevel(String name) {
    return CPU_AND_MEMORY.contains(name)
        || (purpose != Purpose.SPEC && name.startsWith(HUGE_PAGES));
  }

  private static ResourceList aggregate(
      ObjectValue spec, Function<ObjectValue, ResourceList> resourcesOf) {
    ResourceList sum = ResourceList.none();
    for (ObjectValue container : spec.objects("containers")) {
      sum = sum.plus(resourcesOf.apply(container));
    }
    ResourceList sidecars = ResourceList.none();
    ResourceList maxOfInit = ResourceList.none();
    for (ObjectValue container : spec.objects("initContainers")) {
      ResourceList own = resourcesOf.apply(container);
      if (isSidecar(container)) {
        sum = sum.plus(own);
        sidecars = sidecars.plus(own);
        maxOfInit = maxOfInit.max(sidecars);
      } else {
        maxOfInit = maxOfInit.max(own.plus(sidecars));
      }
    }
    return sum.max(maxOfInit);
  }

  private static boolean isSidecar(ObjectValue container) {
    return container.hasTextAt("Always", "restartPolicy");
  }

  private ResourceList ofContainer(ObjectValue container, String field) {
    ResourceList desired = ResourceList.at(container, "resources", field);
    if (purpose == Purpose.SPEC) {
      return desired;
    }
    // Of the init containers, only sidecars can be resized.
    String name = container.text("name").orElse("");
    Optional<ObjectValue> status = status("containerStatuses", name);
    if (status.isEmpty() && isSidecar(container)) {
      status = status("initContainerStatuses", name);
    }
    return duringResize(desired, status, field);
  }

  private Optional<ObjectValue> status(String list, String container) {
    return pod.objects("status", list).stream()
        .filter(status -> status.hasTextAt(container, "name"))
        .findFirst();
  }

  /// Returns the greater of the desired and the current quantity of each resource, or only the
  /// current one if the resize is infeasible.
  ///
  /// @param status the status of a container or of the pod
  private ResourceList duringResize(
      ResourceList desired, Optional<ObjectValue> status, String field) {
    if (status.isEmpty() || status.get().object("resources").isEmpty()) {
      return desired;
    }
    ResourceList actual = ResourceList.at(status.get(), "resources", field);
    ResourceList current =
        field.equals(REQUESTS)
            ? actual.max(ResourceList.at(status.get(), "allocatedResources"))
            : actual;
    return isResizeInfeasible() ? current : desired.max(current);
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
