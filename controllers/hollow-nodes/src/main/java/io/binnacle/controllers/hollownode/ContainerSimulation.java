package io.binnacle.controllers.hollownode;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.apimachinery.time.GoDuration;
import io.binnacle.controllers.hollownode.PodRules.Role;
import io.binnacle.controllers.hollownode.kubelet.PodContainer;
import io.binnacle.kinds.localprocess.LocalProcess;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.ContainerState;
import io.binnacle.views.core.v1.ContainerStateRunning;
import io.binnacle.views.core.v1.ContainerStateTerminated;
import io.binnacle.views.core.v1.ContainerStateWaiting;
import io.binnacle.views.core.v1.ContainerStatus;
import io.binnacle.views.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/// Simulates a container of a pod: calculates its status at a given time.
final class ContainerSimulation {
  static final int KILLED = 137;
  static final String ID_PREFIX = "hollow://";
  private static final String BACKOFF = "CrashLoopBackOff";
  private static final String CONFIG_ERROR = "CreateContainerConfigError";

  private final Pod pod;
  private final Container spec;
  private final Role role;
  private final ContainerRules rules;
  private final PodRuntime runtime;
  private final Optional<LocalProcess> local;

  /// @param spec the container in the `spec` of the pod
  /// @param local the process that replaces the container
  ContainerSimulation(
      Pod pod,
      Container spec,
      Role role,
      ContainerRules rules,
      PodRuntime runtime,
      Optional<LocalProcess> local) {
    this.pod = pod;
    this.spec = spec;
    this.role = role;
    this.rules = rules;
    this.runtime = runtime;
    this.local = local;
  }

  Container spec() {
    return spec;
  }

  Role role() {
    return role;
  }

  static ContainerSimulation of(PodContainer container, Role role, PodRuntime runtime) {
    Pod pod = container.pod();
    Container spec = container.spec();
    Optional<LocalProcess> local = runtime.localProcesses().replacing(pod, spec.name());
    if (local.isPresent()) {
      return new ContainerSimulation(
          pod, spec, role, ContainerRules.of(local.get()), runtime, local);
    }
    ContainerRules rules =
        new PodRules(pod)
            .of(
                spec.name(),
                role,
                role == Role.MAIN || role == Role.EPHEMERAL
                    ? runtime.outcome(container)
                    : Optional.empty(),
                runtime.readyDelay());
    return new ContainerSimulation(pod, spec, role, rules, runtime, local);
  }

  /// Returns the status of a container that has not run yet.
  ContainerStatus initialStatus(String reason) {
    return new ContainerStatus()
        .withName(spec.name())
        .withState(waiting(reason, ""))
        .withLastState(new ContainerState())
        .withReady(false)
        .withRestartCount(0)
        .withImage(spec.image())
        .withImageID("")
        .withStarted(false);
  }

  static ContainerState waiting(String reason, String message) {
    return new ContainerState()
        .withWaiting(new ContainerStateWaiting().withReason(reason).withMessage(message));
  }

  /// Returns the status at a given time.
  ///
  /// @param status the previous status
  /// @param mayStart whether the containers before it allow it to start
  ContainerStatus advance(ContainerStatus status, boolean mayStart, Instant now) {
    ContainerStatus current =
        run(withChangeApplied(withLocalProcess(status, now), now), mayStart, now);
    return current.containerID().isEmpty()
        ? current.withImage(spec.image())
        : AllocatedResources.ofContainer(spec, current);
  }

  /// Lets a local process take over from the simulation, and the simulation from a process that has
  /// ended. Neither waits for a backoff, because developers restart their programs on purpose.
  private ContainerStatus withLocalProcess(ContainerStatus status, Instant now) {
    String id = status.containerID();
    if (!status.state().running().isPresent()) {
      return local.isPresent() && status.state().waiting().reason().equals(BACKOFF)
          ? status.withState(waiting("ContainerCreating", ""))
          : status;
    }
    if (!LocalProcess.isLocal(id)) {
      return local
          .map(process -> status.withContainerID(process.containerId()).withState(running(now)))
          .orElse(status);
    }
    if (local.filter(process -> process.containerId().equals(id)).isPresent()) {
      return status;
    }
    ContainerStatus ended = ended(status, runtime.localProcesses().exitCode(id), now);
    return ended.state().waiting().isPresent()
        ? ended.withState(waiting("ContainerCreating", ""))
        : ended;
  }

  private static ContainerState running(Instant start) {
    return new ContainerState().withRunning(new ContainerStateRunning().withStartedAt(start));
  }

  /// Makes a container start again at once if a change of its `spec` requires that, whatever its
  /// restart policy is.
  private ContainerStatus withChangeApplied(ContainerStatus status, Instant now) {
    ContainerChange change = new ContainerChange(pod, spec, status);
    if (status.state().waiting().reason().equals(BACKOFF) && change.endsBackoff()) {
      return status.withState(waiting("ContainerCreating", ""));
    }
    boolean isRestarted =
        (role == Role.MAIN || role == Role.SIDECAR)
            && status.state().running().isPresent()
            && change.restartMessage().isPresent();
    return isRestarted
        ? awaitingRestart(
            terminated(status, rules.exitCodeOfTermination(), now), "ContainerCreating", "")
        : status;
  }

  private ContainerStatus run(ContainerStatus status, boolean mayStart, Instant now) {
    ContainerStatus current = status;
    while (true) {
      if (current.state().running().isPresent()) {
        Optional<Integer> exitCode = runtime.exitCode(current);
        if (exitCode.isEmpty() && end(current).filter(end -> !end.isAfter(now)).isEmpty()) {
          return withReadiness(current, now);
        }
        current = ended(current, exitCode.orElse(rules.exitCodeOf(seed(current))), now);
      } else if (current.state().terminated().isPresent()) {
        return current;
      } else if (!mayStart) {
        return current;
      } else if (rules.waitingReason().isPresent()) {
        return current.withState(waiting(rules.waitingReason().get(), rules.waitingMessage()));
      } else if (start(current).isAfter(now)) {
        return current;
      } else {
        Optional<String> error = runtime.configError(spec);
        if (error.isPresent()) {
          return current.withState(waiting(CONFIG_ERROR, error.get()));
        }
        current = started(current, now);
      }
    }
  }

  /// Returns when the status changes next.
  Optional<Instant> nextChange(ContainerStatus status, boolean mayStart) {
    if (status.state().running().isPresent()) {
      Optional<Instant> readiness =
          role == Role.EPHEMERAL || status.ready()
              ? Optional.empty()
              : rules.readyDelay().map(startedAt(status)::plus);
      return Stream.concat(end(status).stream(), readiness.stream()).min(Instant::compareTo);
    }
    // A change of the missing object ends a configuration error, not the time.
    boolean waits =
        status.state().waiting().isPresent()
            && !status.state().waiting().reason().equals(CONFIG_ERROR);
    return waits && mayStart && rules.waitingReason().isEmpty()
        ? Optional.of(start(status))
        : Optional.empty();
  }

  private static Instant startedAt(ContainerStatus status) {
    return status.state().running().startedAt().orElse(Instant.EPOCH);
  }

  private Optional<Instant> end(ContainerStatus status) {
    return rules.duration().map(startedAt(status)::plus);
  }

  /// Returns when a waiting container may start.
  private static Instant start(ContainerStatus status) {
    ContainerStateTerminated last = status.lastState().terminated();
    return status.state().waiting().reason().equals(BACKOFF)
        ? last.finishedAt().orElse(Instant.EPOCH).plus(restartDelay(status, last))
        : Instant.EPOCH;
  }

  private static Duration restartDelay(ContainerStatus status, ContainerStateTerminated run) {
    Instant started = run.startedAt().orElse(Instant.EPOCH);
    Instant finished = run.finishedAt().orElse(Instant.EPOCH);
    return RestartPolicy.delay(status.restartCount(), Duration.between(started, finished));
  }

  private long seed(ContainerStatus status) {
    return identity(status.restartCount()).hashCode();
  }

  /// Identifies a run of the container.
  private String identity(int restarts) {
    return pod.uid() + "/" + spec.name() + "/" + restarts;
  }

  private ContainerStatus started(ContainerStatus status, Instant now) {
    boolean isRestart = status.lastState().terminated().isPresent();
    int restarts = status.restartCount() + (isRestart ? 1 : 0);
    ContainerImage image = ContainerImage.parse(spec.image());
    return status
        .withState(running(now))
        .withRestartCount(restarts)
        .withImage(image.name())
        .withImageID(image.id())
        .withContainerID(
            local
                .map(LocalProcess::containerId)
                .orElseGet(() -> ID_PREFIX + Sha256.hex(identity(restarts))))
        .withStarted(true);
  }

  private ContainerStatus withReadiness(ContainerStatus status, Instant now) {
    boolean isReady =
        rules.readyDelay().filter(delay -> !startedAt(status).plus(delay).isAfter(now)).isPresent();
    return role == Role.EPHEMERAL ? status : status.withReady(isReady);
  }

  /// Returns the status after a run has ended: it waits if the container is restarted.
  private ContainerStatus ended(ContainerStatus status, int exitCode, Instant now) {
    ContainerStatus terminated = withExplanation(terminated(status, exitCode, now));
    if (!isRestartedAfter(exitCode) || RestartAllContainers.isCausedBy(spec, exitCode)) {
      return terminated;
    }
    Duration delay = restartDelay(terminated, terminated.state().terminated());
    String message =
        "back-off %s restarting failed container=%s pod=%s_%s(%s)"
            .formatted(
                GoDuration.format(delay), spec.name(), pod.name(), pod.namespace(), pod.uid());
    return awaitingRestart(terminated, BACKOFF, message);
  }

  private ContainerStatus withExplanation(ContainerStatus status) {
    ContainerStateTerminated run = status.state().terminated();
    if (run.exitCode() == 0) {
      return status;
    }
    ContainerStateTerminated explained =
        run.withReason(rules.exitReason().orElse(run.reason())).withMessage(rules.exitMessage());
    return status.withState(new ContainerState().withTerminated(explained));
  }

  private static ContainerStatus awaitingRestart(
      ContainerStatus terminated, String reason, String message) {
    return terminated
        .withLastState(terminated.state())
        .withState(waiting(reason, message))
        .withReady(false);
  }

  /// Whether a container that has ended is restarted.
  boolean isRestartedAfter(int exitCode) {
    return switch (role) {
      case SIDECAR -> true;
      case EPHEMERAL -> false;
      case INIT -> exitCode != 0 && RestartPolicy.restarts(pod.spec(), spec, exitCode);
      case MAIN -> RestartPolicy.restarts(pod.spec(), spec, exitCode);
    };
  }

  private ContainerStatus terminated(ContainerStatus status, int exitCode, Instant now) {
    var run =
        new ContainerStateTerminated()
            .withExitCode(exitCode)
            .withReason(exitCode == 0 ? "Completed" : "Error")
            .withStartedAt(startedAt(status))
            .withFinishedAt(now)
            .withContainerID(status.containerID());
    return status
        .withState(new ContainerState().withTerminated(run))
        // Kubelets report a completed init container as ready.
        .withReady(role == Role.INIT && exitCode == 0)
        .withStarted(false);
  }

  /// Returns when the container ends after a request to terminate.
  ///
  /// @param grace the time after which the container is killed
  Instant stopTime(ContainerStatus status, Instant requested, Duration grace) {
    boolean runs = status.state().running().isPresent();
    Duration delay = rules.terminationDelay();
    return runs ? requested.plus(delay.compareTo(grace) < 0 ? delay : grace) : requested;
  }

  /// Returns the status after the container was stopped.
  ContainerStatus stop(ContainerStatus status, Duration grace, Instant now) {
    if (status.state().running().isPresent()) {
      boolean isKilled = rules.terminationDelay().compareTo(grace) > 0;
      return terminated(status, isKilled ? KILLED : rules.exitCodeOfTermination(), now);
    }
    if (status.state().terminated().isPresent()) {
      return status;
    }
    if (!status.lastState().json().isEmpty()) {
      return status.withState(status.lastState());
    }
    var unknown =
        new ContainerStateTerminated()
            .withExitCode(KILLED)
            .withReason("ContainerStatusUnknown")
            .withMessage("The container could not be located when the pod was terminated");
    return status.withState(new ContainerState().withTerminated(unknown));
  }
}
