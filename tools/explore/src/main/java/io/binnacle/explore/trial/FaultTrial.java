package io.binnacle.explore.trial;

import io.binnacle.apimachinery.time.GoDuration;
import io.binnacle.embedded.Fault;
import io.binnacle.embedded.RequestMatch;
import io.binnacle.explore.state.ObjectWrite.Author;
import io.binnacle.explore.state.RandomNames;
import io.binnacle.explore.state.Symptom;
import io.binnacle.spi.SpiException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A run with one fault. It ends at the first step that differs from the baseline, since a later
/// step could hide the difference. Confined to one thread.
public final class FaultTrial {
  private static final Duration LAG = Duration.ofMillis(500);

  private final Scenario scenario;
  private final Baseline baseline;
  private final TrialFault fault;
  private final List<Symptom> harmless;
  private final ScenarioRun run;
  private final Listener listener;
  private final List<StepResult> beforeFault = new ArrayList<>();

  /// Follows a trial.
  public interface Listener {
    /// Called when the trial has got its turn.
    void began();

    /// Whether an earlier trial has shown that the operator does not recover from these symptoms.
    boolean areLasting(List<Symptom> symptoms);

    /// Called before the wait for the [recovery time][Scenario#recoveryTime].
    void awaitingRecovery(int step, List<Symptom> symptoms);
  }

  private FaultTrial(
      RunContext context,
      TrialFault fault,
      List<Symptom> harmless,
      ScenarioRun run,
      Listener listener) {
    this.scenario = context.scenario();
    this.baseline = context.baseline();
    this.fault = fault;
    this.harmless = harmless;
    this.run = run;
    this.listener = listener;
  }

  /// @param harmless for a crash, the result of [ReferenceRun#afterMissing]
  /// @throws ScenarioException if the scenario fails before the fault
  public static TrialOutcome run(
      RunContext context, TrialFault fault, List<Symptom> harmless, Listener listener)
      throws SpiException, InterruptedException {
    try (ScenarioRun run = new ScenarioRun(context, Optional.of(fault))) {
      listener.began();
      TrialOutcome outcome = new FaultTrial(context, fault, harmless, run, listener).runSteps();
      if (outcome instanceof TrialOutcome.Passed || outcome instanceof TrialOutcome.Diverged) {
        run.cluster().faultTried();
      }
      return outcome;
    }
  }

  private TrialOutcome runSteps() throws SpiException, InterruptedException {
    try {
      for (int step = 0; step <= scenario.lastStep(); step++) {
        Optional<TrialOutcome> end = step == fault.step() ? runStepWithFault() : runStep(step);
        if (end.isPresent()) {
          return end.get();
        }
      }
      return new TrialOutcome.Passed();
    } catch (ScenarioException failedStep) {
      if (!run.fault().hasOccurred()) {
        throw failedStep;
      }
      return afterFailedStep(String.valueOf(failedStep.getMessage()));
    }
  }

  /// A step can fail because it needs a webhook, or waits less than a correct operator may take.
  /// The state can then be judged only if the step has made all of its changes.
  private TrialOutcome afterFailedStep(String message) throws SpiException, InterruptedException {
    int step = run.step();
    TrialOutcome skipped = new TrialOutcome.Skipped("with the fault, " + message);
    boolean isAway =
        fault.type() == TrialFault.Type.MISS
            || (run.operator().isAway() && !run.operator().isCrashLooping());
    int changes = run.result().state().writesBy(Author.STEP, step).size();
    if (isAway || changes < baseline.states(step).getFirst().writesBy(Author.STEP, step).size()) {
      return skipped;
    }
    run.story().add(message);
    return awaitResult(/* isDisturbed= */ true).orElse(skipped);
  }

  /// Returns the outcome if the trial ends with this step.
  private Optional<TrialOutcome> runStep(int step) throws SpiException, InterruptedException {
    run.perform(step, scenario.stepTimeout().plus(scenario.recoveryTime()));
    run.awaitSettledOrFault(/* endsEarly= */ true);
    if (!hasFaultOccurred(step)) {
      return withoutFault(step);
    }
    return awaitResult(
        /* isDisturbed= */ step == fault.step() || fault.type() == TrialFault.Type.LAG);
  }

  /// To be called when a step seems to have settled.
  private boolean hasFaultOccurred(int step) throws SpiException, InterruptedException {
    FaultOccurrence occurrence = run.fault();
    // A stall of the machine must not teach the baseline that a half-finished state is usual.
    run.await(run.usualLimit(step), () -> occurrence.hasOccurred() || run.symptoms().isEmpty());
    if (step == fault.step()) {
      // A request that changes little or nothing can come after the usual result.
      run.await(scenario.settleTime(), occurrence::hasOccurred);
    }
    return occurrence.hasOccurred();
  }

  private Optional<TrialOutcome> withoutFault(int step) {
    beforeFault.add(run.result());
    if (!run.symptoms().isEmpty()) {
      return Optional.of(new TrialOutcome.Varied(beforeFault));
    }
    return step == fault.step()
        ? skipped("the operator did not send this request")
        : Optional.empty();
  }

  private Optional<TrialOutcome> runStepWithFault() throws SpiException, InterruptedException {
    return switch (fault.type()) {
      case DOWN -> runWithOperatorDown(fault.step());
      case MISS -> runWithOperatorCutOff(fault.step());
      case LAG -> startWithLag(fault.target());
      case CRASH -> runWithCrash(fault.step());
      case KILL, LOST, REFUSE, READ -> runStep(fault.step());
    };
  }

  private Optional<TrialOutcome> runWithOperatorDown(int step)
      throws SpiException, InterruptedException {
    if (baseline.ports().orElseThrow().isEmpty()) {
      run.operator().kill();
    } else {
      // The step may need a webhook.
      run.operator().standBy();
    }
    run.fault().occur("The operator was not running during " + scenario.describe(step) + ".");
    run.performUnseen(step);
    run.operator().restart(run.cluster());
    return awaitResult(/* isDisturbed= */ true);
  }

  /// Ends after the second step, because later ones may need what the first leaves behind.
  private Optional<TrialOutcome> runWithOperatorCutOff(int step)
      throws SpiException, InterruptedException {
    run.operator().connection().cutOff();
    run.fault()
        .occur(
            "The operator missed %s: it was cut off until after %s."
                .formatted(scenario.describe(step), scenario.describe(step + 1)));
    run.performUnseen(step);
    if (run.hasPendingDeletion()) {
      return skipped("a finalizer keeps the operator from missing the deletion");
    }
    run.markMissed(List.of());
    run.performUnseen(step + 1);
    run.story().add("the operator's watches expire, and it can connect again");
    run.settleTimer().reset();
    run.operator().connection().reconnect();
    return awaitResult(/* isDisturbed= */ true).or(() -> Optional.of(new TrialOutcome.Passed()));
  }

  /// Ends after the next step, for the same reason.
  private Optional<TrialOutcome> runWithCrash(int step) throws SpiException, InterruptedException {
    run.perform(step, run.usualLimit(step));
    run.awaitSettledOrFault(/* endsEarly= */ true);
    if (!hasFaultOccurred(step)) {
      return withoutFault(step);
    }
    run.awaitControllers();
    if (run.hasPendingDeletion()) {
      return skipped("the next step would meet an object that is being deleted");
    }
    run.markMissed(harmless);
    run.performUnseen(step + 1);
    run.operator().restart(run.cluster());
    return awaitResult(/* isDisturbed= */ true).or(() -> Optional.of(new TrialOutcome.Passed()));
  }

  private Optional<TrialOutcome> startWithLag(String resource)
      throws SpiException, InterruptedException {
    String user = baseline.watches(scenario.lastStep()).get(resource);
    if (user == null) {
      return skipped("the operator does not watch this resource");
    }
    run.cluster()
        .controlPlane()
        .inject(
            Fault.always(
                new RequestMatch("watch", resource, "", "", user),
                new Fault.Effect.DelayEvents(LAG)));
    run.perform(0, scenario.stepTimeout());
    // An operator that cannot start has not met the fault.
    run.await(scenario.stepTimeout(), () -> run.operator().connection().hasSentRequest());
    run.fault()
        .occur(
            "The operator got the watch events of %s %s late."
                .formatted(resource, GoDuration.format(LAG)));
    return awaitResult(/* isDisturbed= */ true);
  }

  /// Waits for the end of a step after the fault, and returns an outcome if it is not the usual
  /// one.
  ///
  /// @param isDisturbed whether the fault has occurred in this step
  private Optional<TrialOutcome> awaitResult(boolean isDisturbed)
      throws SpiException, InterruptedException {
    List<Symptom> symptoms =
        new StepRecovery(run, scenario, baseline, listener, isDisturbed)
            .await(run.usualLimit(run.step()));
    return symptoms.isEmpty() ? Optional.empty() : Optional.of(diverged(symptoms));
  }

  private TrialOutcome diverged(List<Symptom> symptoms) {
    RandomNames names = baseline.names(run.step());
    Set<String> subjects = symptoms.stream().map(Symptom::subject).collect(Collectors.toSet());
    return new TrialOutcome.Diverged(
        run.step(),
        run.missedStep(),
        run.result().state(),
        symptoms,
        run.fault().get().orElseThrow().description(),
        run.story().lines(object -> subjects.contains(names.pattern(object).toString())));
  }

  private static Optional<TrialOutcome> skipped(String reason) {
    return Optional.of(new TrialOutcome.Skipped(reason));
  }
}
