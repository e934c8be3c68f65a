package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The Events that a kubelet records when a pod's status changes, with its messages.
///
/// @param mountErrors why volumes cannot be mounted
record KubeletEvents(ObjectValue before, ObjectValue after, List<String> mountErrors) {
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

    Event about(ContainerState container) {
      return new Event(container.fieldPath(), type, reason, message);
    }
  }

  /// Returns the Events of a resize, and of the containers that have started or were restarted.
  List<Event> changes() {
    List<Event> events = new ArrayList<>();
    boolean isResized =
        AllocatedResources.isResized(before)
            && !Pods.hasEnded(after)
            && !ObjectMeta.isBeingDeleted(after);
    Optional<ObjectValue> deferral = Conditions.find(after, AllocatedResources.PENDING);
    if (isResized && deferral.isEmpty()) {
      events.add(Event.normal("ResizeStarted", resizeMessage("started", Optional.empty())));
    } else if (isResized && isNewGeneration()) {
      events.add(
          Event.warning(
              "ResizeDeferred",
              resizeMessage("Deferred", deferral.flatMap(it -> it.text("message")))));
    }
    for (ContainerState container : ContainerState.of(after)) {
      start(container).forEach(event -> events.add(event.about(container)));
    }
    if (isResized && deferral.isEmpty()) {
      events.add(Event.normal("ResizeCompleted", resizeMessage("completed", Optional.empty())));
    }
    return events;
  }

  /// Returns no Events unless the container has just started.
  private List<Event> start(ContainerState container) {
    ObjectValue earlier = container.statusIn(before);
    if (!container.hasStarted()
        || container.status().text("containerID").equals(earlier.text("containerID"))) {
      return List.of();
    }
    List<Event> events = new ArrayList<>();
    if (earlier.object("state", "running").isPresent()) {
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
    return ObjectMeta.generation(before)
        > before.integer("status", "observedGeneration").orElse(0L);
  }

  private String resizeMessage(String state, Optional<String> error) {
    ObjectValue.Builder summary = ObjectValue.builder();
    for (String field : List.of("initContainers", "containers")) {
      List<Value> containers =
          after.objects("spec", field).stream()
              .<Value>map(
                  spec ->
                      ObjectValue.builder()
                          .put("name", spec.text("name").orElse(""))
                          .put("resources", spec.object("resources").orElse(ObjectValue.empty()))
                          .build())
              .toList();
      if (!containers.isEmpty()) {
        summary.put(field, new ListValue(containers));
      }
    }
    summary.put("generation", ObjectMeta.generation(after));
    error.ifPresent(message -> summary.put("error", message));
    return "Pod resize " + state + ": " + summary.build().toJson();
  }

  /// Returns the Events that describe the pod for as long as it waits or terminates.
  List<Event> lasting() {
    List<Event> events = new ArrayList<>();
    mountErrors.forEach(error -> events.add(Event.warning("FailedMount", error + OPT_OUT)));
    boolean isTooLate = after.hasTextAt("DeadlineExceeded", "status", "reason");
    if (isTooLate && !Pods.hasEnded(before)) {
      events.add(Event.normal("DeadlineExceeded", after.text("status", "message").orElse("")));
    }
    for (ContainerState container : ContainerState.of(after)) {
      boolean isStopped =
          ObjectMeta.isBeingDeleted(after)
              || isTooLate
              || (Pods.hasEnded(after) && container.isSidecar());
      if (isStopped && container.statusIn(before).object("state", "running").isPresent()) {
        events.add(
            Event.normal("Killing", "Stopping container " + container.name()).about(container));
      } else if (!Pods.hasEnded(after)) {
        waiting(container).forEach(event -> events.add(event.about(container)));
      }
    }
    return events;
  }

  private static List<Event> pull(ObjectValue container) {
    String image = image(container);
    return container.hasTextAt("Always", "imagePullPolicy")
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

  private static String image(ObjectValue container) {
    return "\"" + container.text("image").orElse("") + "\"";
  }

  private List<Event> waiting(ContainerState container) {
    String reason = container.status().text("state", "waiting", "reason").orElse("");
    String image = image(container.spec());
    List<Event> events = new ArrayList<>();
    switch (reason) {
      case "", "ContainerCreating", "PodInitializing", RestartAllContainers.REASON -> {}
      case "CrashLoopBackOff" ->
          events.add(
              Event.warning(
                  "BackOff",
                  "Back-off restarting failed container %s in pod %s_%s(%s)"
                      .formatted(
                          container.name(),
                          ObjectMeta.name(after),
                          ObjectMeta.namespace(after),
                          ObjectMeta.uid(after))));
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
        // Only a missing reference has a message; the reason of an annotation has none.
        Optional<String> message = container.status().text("state", "waiting", "message");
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
