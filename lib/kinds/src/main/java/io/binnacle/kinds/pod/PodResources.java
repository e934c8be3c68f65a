package io.binnacle.kinds.pod;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.lazy.Lazy;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

  /// Each field that is read of it must be among the [#relevantFields].
  private final ObjectValue pod;

  private final Purpose purpose;

  /// Whether a resize counts with the greater of the pod's totals, not of each container's amounts.
  private final boolean comparesTotals;

  private final Lazy<Map<String, ObjectValue>> statuses;
  private final Lazy<Map<String, ObjectValue>> initStatuses;

  /// Whether the node rejected a resize for good.
  private final Lazy<Boolean> isResizeInfeasible;

  private PodResources(ObjectValue pod, Purpose purpose) {
    this(pod, purpose, /* comparesTotals= */ false);
  }

  private PodResources(ObjectValue pod, Purpose purpose, boolean comparesTotals) {
    this.pod = pod;
    this.purpose = purpose;
    this.comparesTotals = comparesTotals;
    this.statuses = new Lazy<>(() -> statusesByName(pod, "containerStatuses"));
    this.initStatuses = new Lazy<>(() -> statusesByName(pod, "initContainerStatuses"));
    this.isResizeInfeasible =
        new Lazy<>(
            () ->
                resizePending(pod)
                    .filter(condition -> condition.hasTextAt("Infeasible", "reason"))
                    .isPresent());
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

  /// Returns these resources as a version of Kubernetes counts them, which matters only for a pod
  /// whose status has resources.
  public PodResources in(KubernetesVersion version) {
    return new PodResources(
        pod,
        purpose,
        purpose != Purpose.SPEC && VersionChange.RESIZE_COUNTS_POD_TOTALS.isIn(version));
  }

  /// Returns a pod with only the fields on which its requests and limits depend. The pods of a
  /// template have equal ones, so the result is a key for caches.
  public static ObjectValue relevantFields(ObjectValue pod) {
    ObjectValue spec = pod.object("spec").orElse(ObjectValue.empty());
    ObjectValue.Builder ofSpec = only(spec, "resources", "overhead");
    putItems(ofSpec, spec, "containers", "name", "resources");
    putItems(ofSpec, spec, "initContainers", "name", "resources", "restartPolicy");
    ObjectValue status = pod.object("status").orElse(ObjectValue.empty());
    ObjectValue.Builder ofStatus = only(status, "resources", "allocatedResources");
    putItems(ofStatus, status, "containerStatuses", "name", "resources", "allocatedResources");
    putItems(ofStatus, status, "initContainerStatuses", "name", "resources", "allocatedResources");
    resizePending(pod)
        .ifPresent(
            condition ->
                ofStatus.put(
                    "conditions", ListValue.of(only(condition, "type", "reason").build())));
    return ObjectValue.builder(2)
        .put("spec", ofSpec.build())
        .put("status", ofStatus.build())
        .build();
  }

  private static ObjectValue.Builder only(ObjectValue object, String... names) {
    ObjectValue.Builder members = ObjectValue.builder(names.length);
    for (String name : names) {
      object.get(name).ifPresent(value -> members.append(name, value));
    }
    return members;
  }

  /// Copies a list with only some members of its items.
  private static void putItems(
      ObjectValue.Builder target, ObjectValue source, String list, String... names) {
    List<Value> items = new ArrayList<>();
    for (ObjectValue item : source.objects(list)) {
      items.add(only(item, names).build());
    }
    if (!items.isEmpty()) {
      target.append(list, new ListValue(items));
    }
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
        comparesTotals
            ? greatestTotal(field, defaults)
            : total(defaults, container -> ofContainer(container, field));
    ResourceList declared = podLevel(field);
    Optional<ObjectValue> status =
        purpose == Purpose.NODE ? pod.object("status") : Optional.empty();
    if (declared.isEmpty()) {
      return total;
    }
    ResourceList current = duringResize(declared, status, field);
    return total.withOverrides(
        comparesTotals
            ? onlyPodLevel(current)
            : ResourceList.of(
                declared.names().stream()
                    .collect(HashTables.toMap(name -> name, current::quantity))));
  }

  private ResourceList total(
      ResourceList defaults, Function<ObjectValue, ResourceList> resourcesOf) {
    return aggregate(
        pod.object("spec").orElse(ObjectValue.empty()),
        container -> defaults.withOverrides(resourcesOf.apply(container)));
  }

  /// Returns the greater of the desired and the current total, or only the current one if the
  /// resize is infeasible.
  private ResourceList greatestTotal(String field, ResourceList defaults) {
    ResourceList current = currentTotal(field, defaults);
    return isResizeInfeasible.get()
        ? current
        : total(defaults, container -> ResourceList.at(container, "resources", field)).max(current);
  }

  /// Returns the greater of what the node has allocated and what it has applied. Only requests are
  /// allocated.
  private ResourceList currentTotal(String field, ResourceList defaults) {
    List<String> applied = List.of("resources", field);
    List<String> allocated = field.equals(REQUESTS) ? List.of("allocatedResources") : applied;
    Optional<ObjectValue> status =
        purpose == Purpose.NODE ? pod.object("status") : Optional.empty();
    Optional<ResourceList> ofPod =
        amounts(status, applied).flatMap(own -> amounts(status, allocated).map(own::max));
    return ofPod.orElseGet(
        () ->
            total(defaults, container -> reported(container, field, List.of(applied, allocated)))
                .max(total(defaults, container -> reported(container, field, List.of(allocated)))));
  }

  /// Returns the amounts at the first of the paths that a container's status has, or else its
  /// desired amounts unless they are infeasible.
  private ResourceList reported(ObjectValue container, String field, List<List<String>> paths) {
    String name = container.text("name").orElse("");
    Optional<ObjectValue> status = status(statuses, name).or(() -> status(initStatuses, name));
    return paths.stream()
        .flatMap(path -> amounts(status, path).stream())
        .findFirst()
        .orElseGet(
            () ->
                isResizeInfeasible.get()
                    ? ResourceList.none()
                    : ResourceList.at(container, "resources", field));
  }

  private static Optional<ResourceList> amounts(Optional<ObjectValue> status, List<String> path) {
    return status
        .flatMap(object -> object.object(path.toArray(String[]::new)))
        .map(ResourceList::at);
  }

  private ResourceList podLevel(String field) {
    return onlyPodLevel(ResourceList.at(pod, "spec", "resources", field));
  }

  private ResourceList onlyPodLevel(ResourceList amounts) {
    return amounts.only(amounts.names().stream().filter(this::countsAtPodLevel).toList());
  }

  private boolean countsAtPodLevel(String name) {
    return CPU_AND_MEMORY.contains(name)
        || (purpose != Purpose.SPEC && name.startsWith(HUGE_PAGES));
  }

  private static ResourceList aggregate(
      ObjectValue spec, Function<ObjectValue, ResourceList> resourcesOf) {
    // Mutable, since a copy for each container would cost the product of containers and resources.
    Map<String, Quantity> sum = new HashMap<>();
    for (ObjectValue container : spec.objects("containers")) {
      resourcesOf
          .apply(container)
          .byName()
          .forEach((name, own) -> sum.merge(name, own, Quantity::plus));
    }
    Map<String, Quantity> sidecars = new HashMap<>();
    Map<String, Quantity> maxOfInit = new HashMap<>();
    for (ObjectValue container : spec.objects("initContainers")) {
      ResourceList resources = resourcesOf.apply(container);
      for (String name : resources.names()) {
        Quantity own = resources.quantity(name);
        Quantity running;
        if (isSidecar(container)) {
          sum.merge(name, own, Quantity::plus);
          running = sidecars.merge(name, own, Quantity::plus);
        } else {
          running = Optional.ofNullable(sidecars.get(name)).map(own::plus).orElse(own);
        }
        maxOfInit.merge(name, running, ResourceList::greater);
      }
    }
    return ResourceList.of(sum).max(ResourceList.of(maxOfInit));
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
    Optional<ObjectValue> status = status(statuses, name);
    if (status.isEmpty() && isSidecar(container)) {
      status = status(initStatuses, name);
    }
    return duringResize(desired, status, field);
  }

  private static Map<String, ObjectValue> statusesByName(ObjectValue pod, String list) {
    return HashTables.firstBy(
        pod.objects("status", list), status -> status.text("name").orElse(""));
  }

  private static Optional<ObjectValue> status(
      Lazy<Map<String, ObjectValue>> byName, String container) {
    return Optional.ofNullable(byName.get().get(container));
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
    return isResizeInfeasible.get() ? current : desired.max(current);
  }

  private static Optional<ObjectValue> resizePending(ObjectValue pod) {
    for (ObjectValue condition : pod.objects("status", "conditions")) {
      if (condition.hasTextAt("PodResizePending", "type")) {
        return Optional.of(condition);
      }
    }
    return Optional.empty();
  }
}
