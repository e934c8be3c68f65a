package io.binnacle.admission.limitrange;

import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.model.Quantity;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.LimitRange;
import io.binnacle.views.core.v1.LimitRangeItem;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodSpec;
import io.binnacle.views.core.v1.ResourceRequirements;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The default requests and limits of a LimitRange for containers.
///
/// @param requests the default requests
/// @param limits the default limits
record LimitRangeDefaults(ResourceList requests, ResourceList limits) {
  private static final String ANNOTATION = "kubernetes.io/limit-ranger";

  /// Reads the defaults; if several items have a default for the same resource, the last one
  /// applies.
  static LimitRangeDefaults of(LimitRange range) {
    ResourceList requests = ResourceList.none();
    ResourceList limits = ResourceList.none();
    for (LimitRangeItem item : range.spec().limits()) {
      if (item.type().equals("Container")) {
        requests = requests.withOverrides(ResourceList.of(item.defaultRequest()));
        limits = limits.withOverrides(ResourceList.of(item.defaultValue()));
      }
    }
    return new LimitRangeDefaults(requests, limits);
  }

  /// Adds the default requests and limits to the containers of a pod that lack their own, and lists
  /// these changes in an annotation.
  Pod applyTo(Pod pod) {
    List<String> changes = new ArrayList<>();
    PodSpec spec = pod.spec();
    var containers = spec.containers().map(each -> applyTo(each, "container", changes));
    var initContainers =
        spec.initContainers().map(each -> applyTo(each, "init container", changes));
    return changes.isEmpty()
        ? pod
        : pod.withSpec(spec.withContainers(containers).withInitContainers(initContainers))
            .withAnnotation(ANNOTATION, "LimitRanger plugin set: " + String.join("; ", changes));
  }

  private Container applyTo(Container container, String containerType, List<String> changes) {
    String name = containerType + " " + container.name();
    ResourceRequirements resources = container.resources();
    resources =
        withDefaults(resources.requests(), requests, " request for " + name, changes)
            .map(resources::withRequests)
            .orElse(resources);
    resources =
        withDefaults(resources.limits(), limits, " limit for " + name, changes)
            .map(resources::withLimits)
            .orElse(resources);
    return container.withResources(resources);
  }

  /// Returns requests or limits with the defaults that they lack; empty if they lack none.
  private static Optional<Map<String, Quantity>> withDefaults(
      Map<String, Quantity> declared,
      ResourceList defaults,
      String description,
      List<String> changes) {
    List<String> missing =
        defaults.names().stream().filter(name -> !declared.containsKey(name)).toList();
    if (missing.isEmpty()) {
      return Optional.empty();
    }
    changes.add(String.join(", ", missing) + description);
    return Optional.of(defaults.withOverrides(ResourceList.of(declared)).byName());
  }
}
