package io.binnacle.controllers.hollownode.kubelet;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.views.ListView;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.ContainerStatus;
import io.binnacle.views.core.v1.Pod;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// A container of a pod, with its status.
///
/// @param status absent if the node has not reported on it
public record PodContainer(Pod pod, Kind kind, Container spec, ContainerStatus status) {

  /// The lists of containers that a pod has.
  public enum Kind {
    INIT("initContainers"),
    MAIN("containers"),
    /// Those that `kubectl debug` has added.
    EPHEMERAL("ephemeralContainers");

    private final String field;

    Kind(String field) {
      this.field = field;
    }

    private List<Container> specs(Pod pod) {
      return switch (this) {
        case INIT -> pod.spec().initContainers();
        case MAIN -> pod.spec().containers();
        case EPHEMERAL ->
            pod.spec().ephemeralContainers().stream().map(it -> Container.of(it.json())).toList();
      };
    }

    private Function<String, ContainerStatus> statuses(Pod pod) {
      ListView<ContainerStatus> statuses =
          switch (this) {
            case INIT -> pod.status().initContainerStatuses();
            case MAIN -> pod.status().containerStatuses();
            case EPHEMERAL -> pod.status().ephemeralContainerStatuses();
          };
      Map<String, ContainerStatus> byName = HashTables.firstBy(statuses, ContainerStatus::name);
      return name -> byName.getOrDefault(name, ContainerStatus.TYPE.zero());
    }
  }

  /// Returns the containers of some kinds, in that order.
  public static List<PodContainer> of(Pod pod, Kind... kinds) {
    List<PodContainer> containers = new ArrayList<>();
    for (Kind kind : kinds) {
      Function<String, ContainerStatus> statuses = kind.statuses(pod);
      for (Container spec : kind.specs(pod)) {
        containers.add(new PodContainer(pod, kind, spec, statuses.apply(spec.name())));
      }
    }
    return containers;
  }

  public static List<PodContainer> inStartOrder(Pod pod) {
    return of(pod, Kind.INIT, Kind.MAIN, Kind.EPHEMERAL);
  }

  /// Returns all containers, the regular ones first.
  static List<PodContainer> all(Pod pod) {
    return of(pod, Kind.MAIN, Kind.INIT, Kind.EPHEMERAL);
  }

  static Optional<PodContainer> find(Pod pod, String name) {
    return all(pod).stream().filter(container -> container.name().equals(name)).findFirst();
  }

  public String name() {
    return spec.name();
  }

  /// Returns a lookup for the status that a container has in another version of its pod.
  public static Function<PodContainer, ContainerStatus> statusIn(Pod other) {
    Map<Kind, Function<String, ContainerStatus>> byKind = new HashMap<>();
    return container ->
        byKind
            .computeIfAbsent(container.kind, kind -> kind.statuses(other))
            .apply(container.name());
  }

  /// Returns how Events refer to the container, e.g. `spec.initContainers{setup}`.
  public String fieldPath() {
    return "spec." + kind.field + "{" + name() + "}";
  }

  boolean isMain() {
    return kind == Kind.MAIN;
  }

  public boolean isSidecar() {
    return kind == Kind.INIT && Pods.isSidecar(spec);
  }

  /// Whether its command may be simulated, unlike that of an init container.
  boolean mayRunCommand() {
    return kind != Kind.INIT;
  }

  boolean isEphemeral() {
    return kind == Kind.EPHEMERAL;
  }

  /// Returns the ID of the current run; empty if the container has never started.
  public String id() {
    return status.containerID();
  }

  public boolean hasStarted() {
    return !id().isEmpty();
  }

  boolean isRunning() {
    return status.state().running().isPresent();
  }

  /// Returns the value of an annotation of the pod for this container:
  /// `binnacle.io/NAME.CONTAINER`, or else `binnacle.io/NAME` if the container is a regular one.
  Optional<String> annotation(String name) {
    String annotation = "binnacle.io/" + name;
    return pod.annotation(annotation + "." + name())
        .or(() -> isMain() ? pod.annotation(annotation) : Optional.empty());
  }
}
