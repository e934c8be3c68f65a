package io.binnacle.explore.trial;

import io.binnacle.explore.state.ClusterState;
import io.binnacle.explore.state.IgnoredFields;
import io.binnacle.explore.state.StateComparison;
import io.binnacle.explore.state.Symptom;
import java.util.List;
import java.util.OptionalInt;

/// How a run with a fault has ended.
public sealed interface TrialOutcome {
  /// Every step has ended as it does without faults.
  record Passed() implements TrialOutcome {}

  /// The fault could not be tried.
  record Skipped(String reason) implements TrialOutcome {}

  /// A step has ended in a new state before the fault, which the baseline has yet to learn.
  record Varied(List<StepResult> steps) implements TrialOutcome {}

  /// A step has ended differently after the fault.
  ///
  /// @param missedStep a step that the operator has not seen
  /// @param fault a sentence
  /// @param events what has happened since
  record Diverged(
      int step,
      OptionalInt missedStep,
      ClusterState state,
      List<Symptom> symptoms,
      String fault,
      List<String> events)
      implements TrialOutcome {
    /// Whether runs without faults that were added after this trial account for all its symptoms.
    public boolean isExplainedBy(Baseline baseline, IgnoredFields ignored) {
      List<Symptom> remaining =
          new StateComparison(baseline.statesByStep(), step, state, ignored).symptoms(missedStep);
      return symptoms.stream()
          .noneMatch(
              symptom -> symptom.type() == Symptom.Type.UNSETTLED || symptom.isAmong(remaining));
    }
  }
}
