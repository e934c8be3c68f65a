package io.binnacle.controllers.hollownode;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.apimachinery.time.GoDuration;
import io.binnacle.controllers.hollownode.PodRules.Role;
import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/// Simulates a container of a pod: calculates its status at a given time.
///
/// @param spec the container in the `spec` of the pod
record ContainerSimulation(
    ObjectValue pod, ObjectValue spec, Role role, ContainerRules rules, PodRuntime runtime) {
  static final int KILLED = 137;
  private static final String BACKOFF = "CrashLoopBackOff";
  private static final String CONFIG_ERROR = "CreateContainerConfigError";

  static ContainerSimulation of(ObjectValue pod, ObjectValue spec, Role role, PodRuntime runtime) {
    ContainerRules rules =
        new PodRules(pod)
            .of(
                spec.text("name").orElse(""),
                role,
                role == Role.MAIN || role == Role.EPHEMERAL
                    ? runtime.outcome(spec)
                    : Optional.empty());
    return new ContainerSimulation(pod, spec, role, rules, runtime);
  }

  /// Returns the status of a container that has not run yet.
  ObjectValue initialStatus(String reason) {
    return ObjectValue.builder()
        .put("name", spec.text("name").orElse(""))
        .put("state", waiting(reason, ""))
        .put("lastState", ObjectValue.empty())
        .put("ready", false)
        .put("restartCount", 0)
        .put("image", spec.text("image").orElse(""))
        .put("imageID", "")
        .put("started", false)
        .build();
  }

  private static ObjectValue waiting(String reason, String message) {
    ObjectValue.Builder state = ObjectValue.builder().put("reason", reason);
    if (!message.isEmpty()) {
      state.put("message", message);
    }
    return ObjectValue.of("waiting", state.build());
  }

  /// Returns the status at a given time.
  ///
  /// @param status the previous status
  /// @param mayStart whether the containers before it allow it to start
  ObjectValue advance(ObjectValue status, boolean mayStart, Instant now) {
    ObjectValue current = run(withChangeApplied(status, now), mayStart, now);
    return current.has("containerID")
        ? AllocatedResources.ofContainer(spec, current)
        : current.with("image", Value.of(spec.text("image").orElse("")));
  }

  /// Makes a container start again at once if a change of its `spec` requires that, whatever its
  /// restart policy is.
  private ObjectValue withChangeApplied(ObjectValue status, Instant now) {
    ContainerChange change = new ContainerChange(pod, spec, status);
    if (status.hasTextAt(BACKOFF, "state", "waiting", "reason") && change.endsBackoff()) {
      return status.with("state", waiting("ContainerCreating", ""));
    }
    boolean isRestarted =
        (role == Role.MAIN || role == Role.SIDECAR)
            && status.object("state", "running").isPresent()
            && change.restartMessage().isPresent();
    return isRestarted
        ? awaitingRestart(
            terminated(status, rules.exitCodeOfTermination(), now), "ContainerCreating", "")
        : status;
  }

  private ObjectValue run(ObjectValue status, boolean mayStart, Instant now) {
    ObjectValue current = status;
    while (true) {
      if (current.object("state", "running").isPresent()) {
        Optional<Integer> exitCode = runtime.exitCode(current);
        if (exitCode.isEmpty() && end(current).filter(end -> !end.isAfter(now)).isEmpty()) {
          return withReadiness(current, now);
        }
        current = ended(current, exitCode.orElse(rules.exitCodeOf(seed(current))), now);
      } else if (current.object("state", "terminated").isPresent()) {
        return current;
      } else if (!mayStart) {
        return current;
      } else if (rules.waitingReason().isPresent()) {
        return current.with("state", waiting(rules.waitingReason().get(), ""));
      } else if (start(current).isAfter(now)) {
        return current;
      } else {
        Optional<String> error = runtime.configError(spec);
        if (error.isPresent()) {
          return current.with("state", waiting(CONFIG_ERROR, error.get()));
        }
        current = started(current, now);
      }
    }
  }

  /// Returns when the status changes next.
  Optional<Instant> nextChange(ObjectValue status, boolean mayStart) {
    if (status.object("state", "running").isPresent()) {
      Optional<Instant> readiness =
          role == Role.EPHEMERAL || status.flag("ready")
              ? Optional.empty()
              : rules.readyDelay().map(startedAt(status)::plus);
      return Stream.concat(end(status).stream(), readiness.stream()).min(Instant::compareTo);
    }
    // A change of the missing object ends a configuration error, not the time.
    boolean waits =
        status.object("state", "waiting").isPresent()
            && !status.hasTextAt(CONFIG_ERROR, "state", "waiting", "reason");
    return waits && mayStart && rules.waitingReason().isEmpty()
        ? Optional.of(start(status))
        : Optional.empty();
  }

  private static Instant startedAt(ObjectValue status) {
    return time(status, "state", "running", "startedAt");
  }

  private static Instant time(ObjectValue status, String... path) {
    return Timestamps.parse(status.text(path)).orElse(Instant.EPOCH);
  }

  private Optional<Instant> end(ObjectValue status) {
    return rules.duration().map(startedAt(status)::plus);
  }

  /// Returns when a waiting container may start.
  private static Instant start(ObjectValue status) {
    return !status.hasTextAt(BACKOFF, "state", "waiting", "reason")
        ? Instant.EPOCH
        : time(status, "lastState", "terminated", "finishedAt")
            .plus(restartDelay(status, "lastState"));
  }

  /// @param state `state` or `lastState`, where the container has terminated
  private static Duration restartDelay(ObjectValue status, String state) {
    Instant started = time(status, state, "terminated", "startedAt");
    Instant finished = time(status, state, "terminated", "finishedAt");
    return RestartPolicy.delay(
        FieldValues.number(status, "restartCount"), Duration.between(started, finished));
  }

  private long seed(ObjectValue status) {
    return identity(FieldValues.number(status, "restartCount")).hashCode();
  }

  /// Identifies a run of the container.
  private String identity(int restarts) {
    return ObjectMeta.uid(pod) + "/" + spec.text("name").orElse("") + "/" + restarts;
  }

  private ObjectValue started(ObjectValue status, Instant now) {
    boolean isRestart = status.object("lastState", "terminated").isPresent();
    int restarts = FieldValues.number(status, "restartCount") + (isRestart ? 1 : 0);
    ContainerImage image = ContainerImage.parse(spec.text("image").orElse(""));
    return status
        .with(
            "state",
            ObjectValue.of(
                "running", ObjectValue.of("startedAt", Value.of(Timestamps.seconds(now)))))
        .with("restartCount", Value.of(restarts))
        .with("image", Value.of(image.name()))
        .with("imageID", Value.of(image.id()))
        .with("containerID", Value.of("hollow://" + Sha256.hex(identity(restarts))))
        .with("started", Value.of(true));
  }

  private ObjectValue withReadiness(ObjectValue status, Instant now) {
    boolean isReady =
        rules.readyDelay().filter(delay -> !startedAt(status).plus(delay).isAfter(now)).isPresent();
    return role == Role.EPHEMERAL ? status : status.with("ready", Value.of(isReady));
  }

  /// Returns the status after a run has ended: it waits if the container is restarted.
  private ObjectValue ended(ObjectValue status, int exitCode, Instant now) {
    ObjectValue terminated = terminated(status, exitCode, now);
    if (!isRestartedAfter(exitCode) || RestartAllContainers.isCausedBy(spec, exitCode)) {
      return terminated;
    }
    Duration delay = restartDelay(terminated, "state");
    String message =
        "back-off %s restarting failed container=%s pod=%s_%s(%s)"
            .formatted(
                GoDuration.format(delay),
                spec.text("name").orElse(""),
                ObjectMeta.name(pod),
                ObjectMeta.namespace(pod),
                ObjectMeta.uid(pod));
    return awaitingRestart(terminated, BACKOFF, message);
  }

  private static ObjectValue awaitingRestart(
      ObjectValue terminated, String reason, String message) {
    return terminated
        .with("lastState", terminated.object("state").orElse(ObjectValue.empty()))
        .with("state", waiting(reason, message))
        .with("ready", Value.of(false));
  }

  /// Whether a container that has ended is restarted.
  boolean isRestartedAfter(int exitCode) {
    return switch (role) {
      case SIDECAR -> true;
      case EPHEMERAL -> false;
      case INIT -> exitCode != 0 && RestartPolicy.restarts(podSpec(), spec, exitCode);
      case MAIN -> RestartPolicy.restarts(podSpec(), spec, exitCode);
    };
  }

  private ObjectValue podSpec() {
    return pod.object("spec").orElse(ObjectValue.empty());
  }

  private ObjectValue terminated(ObjectValue status, int exitCode, Instant now) {
    ObjectValue.Builder state =
        ObjectValue.builder()
            .put("exitCode", exitCode)
            .put("reason", exitCode == 0 ? "Completed" : "Error")
            .put("startedAt", Timestamps.seconds(startedAt(status)))
            .put("finishedAt", Timestamps.seconds(now));
    status.at("containerID").ifPresent(id -> state.put("containerID", id));
    return status
        .with("state", ObjectValue.of("terminated", state.build()))
        // Kubelets report a completed init container as ready.
        .with("ready", Value.of(role == Role.INIT && exitCode == 0))
        .with("started", Value.of(false));
  }

  /// Returns when the container ends after a request to terminate.
  ///
  /// @param grace the time after which the container is killed
  Instant stopTime(ObjectValue status, Instant requested, Duration grace) {
    boolean runs = status.object("state", "running").isPresent();
    Duration delay = rules.terminationDelay();
    return runs ? requested.plus(delay.compareTo(grace) < 0 ? delay : grace) : requested;
  }

  /// Returns the status after the container was stopped.
  ObjectValue stop(ObjectValue status, Duration grace, Instant now) {
    if (status.object("state", "running").isPresent()) {
      boolean isKilled = rules.terminationDelay().compareTo(grace) > 0;
      return terminated(status, isKilled ? KILLED : rules.exitCodeOfTermination(), now);
    }
    if (status.object("state", "terminated").isPresent()) {
      return status;
    }
    ObjectValue unknownState =
        ObjectValue.builder()
            .put("exitCode", KILLED)
            .put("reason", "ContainerStatusUnknown")
            .put("message", "The container could not be located when the pod was terminated")
            .build();
    return status.with(
        "state",
        status
            .object("lastState")
            .filter(last -> !last.isEmpty())
            .orElseGet(() -> ObjectValue.of("terminated", unknownState)));
  }

  /// Whether the next containers may start: after an init container when it has succeeded, after a
  /// sidecar when it has started.
  boolean allowsNextToStart(ObjectValue status) {
    return role == Role.SIDECAR
        ? status.flag("started")
        : status.integer("state", "terminated", "exitCode").equals(Optional.of(0L));
  }
}
