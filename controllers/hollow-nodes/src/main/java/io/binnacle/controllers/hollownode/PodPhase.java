package io.binnacle.controllers.hollownode;

import io.binnacle.views.core.v1.ContainerStateTerminated;
import io.binnacle.views.core.v1.ContainerStatus;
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
    boolean hasStarted =
        main.stream()
            .anyMatch(container -> container.isRunning() || container.exitCode().isPresent());
    boolean isInitialized =
        hasStarted
            || init.stream()
                .allMatch(
                    container -> container.simulation().allowsNextToStart(container.status()));
    boolean allStarted =
        main.stream()
            .allMatch(container -> container.isRunning() || container.exitCode().isPresent());
    if (!isInitialized || !allStarted) {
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
