package io.binnacle.explore.trial;

import io.binnacle.embedded.EmbeddedControlPlane;
import io.binnacle.embedded.Manifest;
import io.binnacle.explore.state.Symptom;
import io.binnacle.spi.SpiException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A run without faults.
///
/// @param steps the results, beginning with the operator's startup
/// @param latePause the time after which the operator went on, although its step had seemed settled
/// @param output the last lines of the operator
public record ReferenceRun(
    List<StepResult> steps, Optional<Duration> latePause, List<String> output) {
  /// @param number differs between the runs of a baseline
  /// @param linger how long to watch for late changes after the last step
  /// @throws ScenarioException if a step fails or does not settle
  public static ReferenceRun of(RunContext context, int number, int lastStep, Duration linger)
      throws SpiException, InterruptedException {
    try (ScenarioRun run = new ScenarioRun(context, Optional.empty())) {
      shiftResourceVersions(run.cluster().controlPlane(), number);
      List<StepResult> steps = new ArrayList<>();
      for (int step = 0; step <= lastStep; step++) {
        run.perform(step, context.scenario().stepTimeout());
        run.awaitSettledOrFault(/* endsEarly= */ false);
        steps.add(run.result());
      }
      return new ReferenceRun(
          steps,
          linger.isZero() ? Optional.empty() : awaitLateChange(run, linger),
          run.operator().lastOutput());
    }
  }

  /// Returns how the next step's result differs if the operator sees nothing of a step. Such
  /// differences are no damage of a crash in that step: a revision, for example, gets another
  /// number.
  public static List<Symptom> afterMissing(RunContext context, int missed)
      throws SpiException, InterruptedException {
    Duration timeout = context.scenario().stepTimeout();
    try (ScenarioRun run = new ScenarioRun(context, Optional.empty())) {
      for (int step = 0; step < missed; step++) {
        run.perform(step, timeout);
        run.awaitSettledOrFault(/* endsEarly= */ true);
      }
      run.operator().standBy();
      run.performUnseen(missed);
      run.performUnseen(missed + 1);
      run.operator().restart(run.cluster());
      run.settleTimer().reset();
      run.await(timeout, () -> run.isQuietFor(context.scenario().settleTime()) && run.hasStarted());
      return run.symptoms();
    } catch (ScenarioException needsOperator) {
      return List.of();
    }
  }

  /// A fault changes the resource versions. They must differ between references too, to reveal the
  /// values that an operator derives from them.
  private static void shiftResourceVersions(EmbeddedControlPlane controlPlane, int writes) {
    for (int i = 0; i < writes; i++) {
      String lease =
          """
          apiVersion: coordination.k8s.io/v1
          kind: Lease
          metadata: {name: binnacle-explore, namespace: kube-system}
          spec: {leaseTransitions: %s}
          """
              .formatted(i);
      controlPlane.apply(List.of(new Manifest("binnacle explore", lease)));
    }
  }

  private static Optional<Duration> awaitLateChange(ScenarioRun run, Duration linger)
      throws SpiException, InterruptedException {
    List<Symptom> settled = run.symptoms();
    Duration lastChange = run.settleTimer().duration();
    run.beginLongWait();
    return run.await(linger, () -> !run.symptoms().equals(settled))
        ? Optional.of(run.settleTimer().duration().minus(lastChange))
        : Optional.empty();
  }
}
