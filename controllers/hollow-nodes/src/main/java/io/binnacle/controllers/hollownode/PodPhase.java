package io.binnacle.controllers.hollownode;

import io.binnacle.views.core.v1.ContainerStateTerminated;
import io.binnacle.views.core.v1.ContainerStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Determines the `phase` of a pod by the states of its containers.
final class PodPhase {
  static final String PENDING = "Pending";
  static final String RUNNING = "Running";
  static final String SUCCEEDED = "Succeeded";
  static final String FAILED = "Failed";

  /// A container and its status.
  record SimulatedContainer(ContainerSimulation simulation, ContainerStatus status) {
    boolean isRunning() {
      return status.state().running().isPresent();
    }

    /// Returns the exit code of the last run; empty if the container is running or has never run.
    Optional<Integer> exitCode() {
      return isRunning()
          ? Optional.empty()
          : status
              .state()
              .terminated()
              .toOptional()
              .or(() -> status.lastState().terminated().toOptional())
              .map(ContainerStateTerminated::exitCode);
    }

    boolean isFinished() {
      return !RestartAllContainers.isAwaitedBy(status)
          && exitCode().filter(code -> !simulation.isRestartedAfter(code)).isPresent();
    }

    /// Whether it has just ended, and a rule demands a restart of the whole pod.
    boolean restartsPod() {
      return status.state().terminated().isPresent()
          && exitCode()
              .filter(code -> RestartAllContainers.isCausedBy(simulation.spec(), code))
              .isPresent();
    }

    /// Whether the next containers may start: after an init container when it has succeeded, after
    /// a sidecar when it has started.
    boolean allowsNextToStart() {
      ContainerStateTerminated run = status.state().terminated();
      return simulation.role() == PodRules.Role.SIDECAR
          ? status.started().orElse(false)
          : run.isPresent() && run.exitCode() == 0;
    }

    SimulatedContainer stopped(Duration grace, Instant now) {
      return new SimulatedContainer(simulation, simulation.stop(status, grace, now));
    }

    SimulatedContainer removed() {
      return new SimulatedContainer(simulation, RestartAllContainers.removed(status));
    }

    boolean hasFinallyFailed() {
      return isFinished() && !exitCode().equals(Optional.of(0));
    }
  }

  private PodPhase() {}

  /// Returns the phase of a pod whose containers may still run or start.
  ///
  /// @param init the init containers, sidecars among them
  /// @param main the regular containers
  static String of(List<SimulatedContainer> init, List<SimulatedContainer> main) {
    if (init.stream().anyMatch(SimulatedContainer::hasFinallyFailed)) {
      return FAILED;
    }
    boolean allStarted =
        main.stream()
            .allMatch(container -> container.isRunning() || container.exitCode().isPresent());
    if (!allStarted) {
      return PENDING;
    }
    return main.stream().allMatch(SimulatedContainer::isFinished) ? ofEnded(main) : RUNNING;
  }

  /// Returns the phase of a pod whose containers have all ended and are not restarted.
  static String ofEnded(List<SimulatedContainer> main) {
    return main.stream().allMatch(container -> container.exitCode().equals(Optional.of(0)))
        ? SUCCEEDED
        : FAILED;
  }
}
