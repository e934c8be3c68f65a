package io.binnacle.controllers.hollownode.kubelet;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A container of a pod, with its status if it has one.
///
/// @param isMain whether it is neither an init container nor one that `kubectl debug` has added
record Container(ObjectValue pod, ObjectValue spec, boolean isMain, Optional<ObjectValue> status) {
  private static final List<String> KINDS =
      List.of("containers", "initContainers", "ephemeralContainers");
  private static final List<String> STATUSES =
      List.of("containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses");

  static List<Container> of(ObjectValue pod) {
    List<Container> containers = new ArrayList<>();
    for (int i = 0; i < KINDS.size(); i++) {
      List<ObjectValue> statuses = pod.objects("status", STATUSES.get(i));
      for (ObjectValue spec : pod.objects("spec", KINDS.get(i))) {
        containers.add(
            new Container(
                pod,
                spec,
                i == 0,
                statuses.stream()
                    .filter(status -> status.text("name").equals(spec.text("name")))
                    .findFirst()));
      }
    }
    return containers;
  }

  static Optional<Container> find(ObjectValue pod, String name) {
    return of(pod).stream().filter(container -> container.name().equals(name)).findFirst();
  }

  String name() {
    return spec.text("name").orElse("");
  }

  /// Whether its command may be simulated, unlike that of an init container.
  boolean mayRunCommand() {
    return isMain || isEphemeral(pod, spec);
  }

  static boolean isEphemeral(ObjectValue pod, ObjectValue spec) {
    return pod.objects("spec", "ephemeralContainers").contains(spec);
  }

  /// Returns the id of the current run.
  Optional<String> id() {
    return status.flatMap(present -> present.text("containerID"));
  }

  boolean isRunning() {
    return status.flatMap(present -> present.object("state", "running")).isPresent();
  }

  /// Returns the value of an annotation of the pod for this container:
  /// `binnacle.io/NAME.CONTAINER`, or else `binnacle.io/NAME` if the container is a regular one.
  Optional<String> annotation(String name) {
    String annotation = "binnacle.io/" + name;
    return ObjectMeta.annotation(pod, annotation + "." + name())
        .or(() -> isMain ? ObjectMeta.annotation(pod, annotation) : Optional.empty());
  }
}
