package io.binnacle.controllers.hollownode;

import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;

/// A container in the `spec` of a pod, with its status.
///
/// @param statuses the list in the pod's `status` that has the container
/// @param status empty if the node has not reported on it
record ContainerState(ObjectValue spec, String statuses, ObjectValue status) {

  /// Returns the containers of a pod in the order in which they start.
  static List<ContainerState> of(ObjectValue pod) {
    List<ContainerState> all = new ArrayList<>();
    for (String kind : List.of("initContainer", "container", "ephemeralContainer")) {
      String statuses = kind + "Statuses";
      for (ObjectValue spec : pod.objects("spec", kind + "s")) {
        all.add(new ContainerState(spec, statuses, find(pod, statuses, spec)));
      }
    }
    return all;
  }

  private static ObjectValue find(ObjectValue pod, String statuses, ObjectValue spec) {
    return pod.objects("status", statuses).stream()
        .filter(status -> status.text("name").equals(spec.text("name")))
        .findFirst()
        .orElse(ObjectValue.empty());
  }

  /// Returns the status of this container in another version of its pod.
  ObjectValue statusIn(ObjectValue pod) {
    return find(pod, statuses, spec);
  }

  String name() {
    return spec.text("name").orElse("");
  }

  /// Returns how Events refer to the container, e.g. `spec.initContainers{setup}`.
  String fieldPath() {
    return "spec." + statuses.replace("Statuses", "s") + "{" + name() + "}";
  }

  boolean hasStarted() {
    return status.has("containerID");
  }

  boolean isSidecar() {
    return statuses.startsWith("init") && spec.hasTextAt("Always", "restartPolicy");
  }
}
