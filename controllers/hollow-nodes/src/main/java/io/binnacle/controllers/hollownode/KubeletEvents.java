package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.hollownode.kubelet.PodContainer;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.ContainerStatus;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodSpec;
import io.binnacle.views.core.v1.ResourceRequirements;
import io.binnacle.views.meta.v1.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The Events that a kubelet records when a pod's status changes, with its messages.
///
/// @param mountErrors why volumes cannot be mounted
record KubeletEvents(Pod before, Pod after, List<String> mountErrors) {
  private static final String OPT_OUT =
      " (to start the simulated pod anyway, annotate it with binnacle.io/require-references=false,"
          + " or set controllers.hollow-nodes.require-references to false)";

  /// An Event about the pod.
  ///
  /// @param fieldPath the container; empty for the whole pod
  record Event(String fieldPath, EventType type, String reason, String message) {
    static Event normal(String reason, String message) {
      return new Event("", EventType.NORMAL, reason, message);
    }

    static Event warning(String reason, String message) {
      return new Event("", EventType.WARNING, reason, message);
    }

    Event about(PodContainer container) {
      return new Event(container.fieldPath(), type, reason, message);
    }
  }

  /// Returns the Event for a pod that starts only because it is simulated.
  static Event ignoredReference(String problem) {
    return Event.warning(
        "ReferenceIgnored",
        "The simulated pod starts, but on a real node it can stay Pending: " + problem);
  }

  /// Returns the Events of a resize, and of the containers that have started or were restarted.
  List<Event> changes() {
    List<Event> events = new ArrayList<>();
    boolean isResized =
        AllocatedResources.isResized(before) && !Pods.hasEnded(after) && !after.isBeingDeleted();
    Optional<Condition> deferral = Conditions.find(after, AllocatedResources.PENDING);
    if (isResized && deferral.isEmpty()) {
      events.add(Event.normal("ResizeStarted", resizeMessage("started", Optional.empty())));
    } else if (isResized && isNewGeneration()) {
      events.add(
          Event.warning(
              "ResizeDeferred", resizeMessage("Deferred", deferral.map(Condition::message))));
    }
    Function<PodContainer, ContainerStatus> earlier = PodContainer.statusIn(before);
    for (PodContainer container : PodContainer.inStartOrder(after)) {
      start(container, earlier.apply(container))
          .forEach(event -> events.add(event.about(container)));
    }
    if (isResized && deferral.isEmpty()) {
      events.add(Event.normal("ResizeCompleted", resizeMessage("completed", Optional.empty())));
    }
    return events;
  }

  /// Returns no Events unless the container has just started.
  private List<Event> start(PodContainer container, ContainerStatus earlier) {
    if (!container.hasStarted() || container.id().equals(earlier.containerID())) {
      return List.of();
    }
    List<Event> events = new ArrayList<>();
    if (earlier.state().running().isPresent()) {
      new ContainerChange(before, container.spec(), earlier)
          .restartMessage()
          .ifPresent(message -> events.add(Event.normal("Killing", message)));
    }
    events.addAll(pull(container.spec()));
    events.add(Event.normal("Created", "Container created"));
    events.add(Event.normal("Started", "Container started"));
    return events;
  }

  private boolean isNewGeneration() {
    return before.metadata().generation() > before.status().observedGeneration();
  }

  private String resizeMessage(String state, Optional<String> error) {
    PodSpec resources =
        new PodSpec()
            .withInitContainers(after.spec().initContainers().map(KubeletEvents::resourcesOf))
            .withContainers(after.spec().containers().map(KubeletEvents::resourcesOf));
    ObjectValue.Builder summary =
        ObjectValue.builder()
            .putAll(resources.json())
            .put("generation", after.metadata().generation());
    error.ifPresent(message -> summary.put("error", message));
    return "Pod resize " + state + ": " + summary.build().toJson();
  }

  private static Container resourcesOf(Container spec) {
    return new Container()
        .withName(spec.name())
        .withResources(ResourceRequirements.of(spec.resources().json()));
  }

  /// Returns the Events that describe the pod for as long as it waits or terminates.
  List<Event> lasting() {
    List<Event> events = new ArrayList<>();
    mountErrors.forEach(error -> events.add(Event.warning("FailedMount", error + OPT_OUT)));
    boolean isTooLate = after.status().reason().equals("DeadlineExceeded");
    if (isTooLate && !Pods.hasEnded(before)) {
      events.add(Event.normal("DeadlineExceeded", after.status().message()));
    }
    Function<PodContainer, ContainerStatus> earlier = PodContainer.statusIn(before);
    for (PodContainer container : PodContainer.inStartOrder(after)) {
      boolean isStopped =
          after.isBeingDeleted() || isTooLate || (Pods.hasEnded(after) && container.isSidecar());
      if (isStopped && earlier.apply(container).state().running().isPresent()) {
        events.add(
            Event.normal("Killing", "Stopping container " + container.name()).about(container));
      } else if (!Pods.hasEnded(after)) {
        waiting(container).forEach(event -> events.add(event.about(container)));
      }
    }
    return events;
  }

  private static List<Event> pull(Container container) {
    String image = image(container);
    return container.imagePullPolicy().equals("Always")
        ? List.of(
            Event.normal("Pulling", "Pulling image " + image),
            Event.normal(
                "Pulled",
                "Successfully pulled image %s in 0s (0s including waiting). Image size: 0 bytes."
                    .formatted(image)))
        : List.of(
            Event.normal(
                "Pulled",
                "Container image %s already present on machine and can be accessed by the pod"
                    .formatted(image)));
  }

  private static String image(Container container) {
    return "\"" + container.image() + "\"";
  }

  private List<Event> waiting(PodContainer container) {
    String reason = container.status().state().waiting().reason();
    String image = image(container.spec());
    List<Event> events = new ArrayList<>();
    switch (reason) {
      case "", "ContainerCreating", "PodInitializing", RestartAllContainers.REASON -> {}
      case "CrashLoopBackOff" ->
          events.add(
              Event.warning(
                  "BackOff",
                  "Back-off restarting failed container %s in pod %s_%s(%s)"
                      .formatted(container.name(), after.name(), after.namespace(), after.uid())));
      case "ErrImagePull", "ImagePullBackOff" -> {
        events.add(Event.normal("Pulling", "Pulling image " + image));
        events.add(
            failed("Failed to pull image " + image + ": simulated by binnacle.io/waiting-reason"));
        events.add(failed("Error: ErrImagePull"));
        if (reason.equals("ImagePullBackOff")) {
          events.add(Event.normal("BackOff", "Back-off pulling image " + image));
          events.add(failed("Error: ImagePullBackOff"));
        }
      }
      default -> {
        // The reason of an annotation may have no message.
        Optional<String> message =
            Optional.of(container.status().state().waiting().message())
                .filter(text -> !text.isEmpty());
        message.ifPresent(_ -> events.addAll(pull(container.spec())));
        events.add(failed("Error: " + message.map(text -> text + OPT_OUT).orElse(reason)));
      }
    }
    return events;
  }

  private static Event failed(String message) {
    return Event.warning("Failed", message);
  }
}
