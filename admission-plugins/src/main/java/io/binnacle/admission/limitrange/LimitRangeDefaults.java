package io.binnacle.admission.limitrange;

import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;

/// The default requests and limits of a LimitRange for containers.
///
/// @param requests the default requests
/// @param limits the default limits
record LimitRangeDefaults(ResourceList requests, ResourceList limits) {
  private static final String ANNOTATION = "kubernetes.io/limit-ranger";

  /// Reads the defaults; if several items have a default for the same resource, the last one
  /// applies.
  static LimitRangeDefaults of(ObjectValue range) {
    ResourceList requests = ResourceList.none();
    ResourceList limits = ResourceList.none();
    for (ObjectValue item : range.objects("spec", "limits")) {
      if (item.hasTextAt("Container", "type")) {
        requests = requests.withOverrides(ResourceList.at(item, "defaultRequest"));
        limits = limits.withOverrides(ResourceList.at(item, "default"));
      }
    }
    return new LimitRangeDefaults(requests, limits);
  }

  /// Adds the default requests and limits to the containers of a pod that lack their own, and lists
  /// these changes in an annotation.
  ObjectValue applyTo(ObjectValue pod) {
    List<String> changes = new ArrayList<>();
    ObjectValue result = applyToContainers(pod, "containers", "container", changes);
    result = applyToContainers(result, "initContainers", "init container", changes);
    return changes.isEmpty()
        ? result
        : result.withAt(
            Value.of("LimitRanger plugin set: " + String.join("; ", changes)),
            "metadata",
            "annotations",
            ANNOTATION);
  }

  private ObjectValue applyToContainers(
      ObjectValue pod, String list, String containerType, List<String> changes) {
    List<Value> containers = new ArrayList<>();
    for (Value value : pod.items("spec", list)) {
      containers.add(
          value instanceof ObjectValue container
              ? applyToContainer(container, containerType, changes)
              : value);
    }
    return containers.isEmpty() ? pod : pod.withAt(new ListValue(containers), "spec", list);
  }

  private ObjectValue applyToContainer(
      ObjectValue container, String containerType, List<String> changes) {
    String name = containerType + " " + container.text("name").orElse("");
    ObjectValue result =
        withDefaults(container, "requests", requests, " request for " + name, changes);
    return withDefaults(result, "limits", limits, " limit for " + name, changes);
  }

  /// Adds the defaults that are missing in one field of a container's `resources`.
  ///
  /// @param field `requests` or `limits`
  private static ObjectValue withDefaults(
      ObjectValue container,
      String field,
      ResourceList defaults,
      String description,
      List<String> changes) {
    ResourceList declared = ResourceList.at(container, "resources", field);
    List<String> missing = defaults.names().stream().filter(name -> !declared.has(name)).toList();
    if (missing.isEmpty()) {
      return container;
    }
    changes.add(String.join(", ", missing) + description);
    ResourceList resources = declared.withOverrides(defaults.only(missing));
    return container.withAt(resources.toValue(), "resources", field);
  }
}
