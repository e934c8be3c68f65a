package io.binnacle.controllers.pod;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Computes the resource requests of a whole pod in the same way as kubelets, which would reject it
/// otherwise.
///
/// For a container that is being resized, the larger of its present and its future requests counts.
public final class PodRequests {
  private static final String REQUESTS = "requests";
  private static final String RESOURCES = "resources";

  /// The default requests of a container without any, used for the scores of nodes, so that such
  /// containers are spread as well.
  private static final ObjectValue NON_ZERO_DEFAULTS =
      ObjectValue.builder().put(Resources.CPU, "100m").put(Resources.MEMORY, "200Mi").build();

  private final ObjectValue pod;
  private final ObjectValue podLevel;
  private final boolean isInfeasible;
  private final Map<String, ObjectValue> statuses = new HashMap<>();

  public PodRequests(ObjectValue pod) {
    this.pod = pod;
    this.podLevel = supported(pod.object("spec", RESOURCES, REQUESTS).orElse(ObjectValue.empty()));
    this.isInfeasible =
        Conditions.find(pod, "PodResizePending")
            .filter(condition -> condition.hasTextAt("Infeasible", "reason"))
            .isPresent();
    for (String list : new String[] {"containerStatuses", "initContainerStatuses"}) {
      for (ObjectValue status : pod.objects("status", list)) {
        if (status.has(RESOURCES)) {
          statuses.put(status.text("name").orElse(""), status);
        }
      }
    }
  }

  /// Returns the pod-level requests that Kubernetes supports: for CPU, memory and huge pages.
  private static ObjectValue supported(ObjectValue requests) {
    ObjectValue supported = requests;
    for (String name : requests.names()) {
      if (!name.equals(Resources.CPU)
          && !name.equals(Resources.MEMORY)
          && !name.startsWith("hugepages-")) {
        supported = supported.without(name);
      }
    }
    return supported;
  }

  /// Returns what the pod requests.
  public Resources total() {
    return total(ObjectValue.empty());
  }

  /// Returns what the pod requests, with a default amount for each container without requests.
  public Resources nonZeroTotal() {
    ObjectValue defaults = NON_ZERO_DEFAULTS;
    for (String name : podLevel.names()) {
      defaults = defaults.without(name);
    }
    return total(defaults);
  }

  private Resources total(ObjectValue defaults) {
    Resources sum = Resources.NONE;
    for (ObjectValue container : pod.objects("spec", "containers")) {
      sum = sum.plus(of(container, defaults, /* usesStatus= */ true));
    }
    // Init containers run one after the other, beside the sidecars that were started before them.
    Resources sidecars = Resources.NONE;
    Resources largest = Resources.NONE;
    for (ObjectValue container : pod.objects("spec", "initContainers")) {
      boolean isSidecar = container.hasTextAt("Always", "restartPolicy");
      Resources requests = of(container, defaults, isSidecar);
      largest = largest.max(sidecars.plus(requests));
      if (isSidecar) {
        sum = sum.plus(requests);
        sidecars = sidecars.plus(requests);
      }
    }
    Resources total = sum.max(largest);
    if (!podLevel.isEmpty()) {
      total = withPodLevel(total);
    }
    return total.plus(Resources.of(pod.object("spec", "overhead")));
  }

  private Resources of(ObjectValue container, ObjectValue defaults, boolean usesStatus) {
    ObjectValue requests = container.object(RESOURCES, REQUESTS).orElse(ObjectValue.empty());
    ObjectValue filled = requests;
    for (String name : defaults.names()) {
      if (!requests.has(name)) {
        filled = filled.with(name, defaults.get(name).orElse(Value.of(0)));
      }
    }
    Resources specified = Resources.of(Optional.of(filled));
    ObjectValue status = statuses.get(container.text("name").orElse(""));
    return status == null || !usesStatus ? specified : effective(specified, status);
  }

  private Resources effective(Resources specified, ObjectValue status) {
    Resources held =
        Resources.of(status.object(RESOURCES, REQUESTS))
            .max(Resources.of(status.object("allocatedResources")));
    return isInfeasible ? held : specified.max(held);
  }

  /// Replaces what the containers request by what the pod requests as a whole.
  private Resources withPodLevel(Resources containers) {
    Resources requests = Resources.of(Optional.of(podLevel));
    Optional<ObjectValue> status = pod.object("status");
    if (status.isPresent() && status.get().has(RESOURCES)) {
      requests = effective(requests, status.get());
    }
    Map<String, Long> others = new HashMap<>(containers.others());
    for (String name : podLevel.names()) {
      if (requests.others().containsKey(name)) {
        others.put(name, requests.get(name));
      }
    }
    return new Resources(
        podLevel.has(Resources.CPU) ? requests.milliCpu() : containers.milliCpu(),
        podLevel.has(Resources.MEMORY) ? requests.memory() : containers.memory(),
        containers.ephemeralStorage(),
        others);
  }
}
