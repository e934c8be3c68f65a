package io.binnacle.explore;

import io.binnacle.apimachinery.time.GoDuration;
import io.binnacle.explore.ExploreReport.Finding;
import io.binnacle.explore.ExploreReport.Result;
import io.binnacle.explore.ExploreReport.Trial;
import io.binnacle.explore.state.ObjectWrite;
import io.binnacle.explore.state.ObjectWrite.Author;
import io.binnacle.explore.state.RandomNames;
import io.binnacle.explore.state.Symptom;
import io.binnacle.explore.trial.Baseline;
import io.binnacle.explore.trial.FaultTrial;
import io.binnacle.explore.trial.Scenario;
import io.binnacle.explore.trial.ScenarioException;
import io.binnacle.explore.trial.StoppedException;
import io.binnacle.explore.trial.TrialFault;
import io.binnacle.explore.trial.TrialOutcome;
import io.binnacle.explore.trial.TrialOutcome.Diverged;
import io.binnacle.explore.trial.WriteIds;
import io.binnacle.spi.SpiException;
import io.binnacle.threads.ParallelLoop;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/// Tries one fault, and confirms a difference before it becomes a finding. One thread calls [#run],
/// and the trials that it starts call the listener's methods.
final class FaultInvestigation implements FaultTrial.Listener {
  private static final int REPEATS = 2;

  /// For runs that break or differ before their fault.
  private static final int MAX_ATTEMPTS = 3;

  private static final int MAX_OMITTED_WRITES = 5;

  private final TrialFault fault;
  private final Scenario scenario;
  private final BaselineLearner learner;
  private final FindingGroups findings;
  private final Consumer<String> progress;
  private volatile OptionalLong start = OptionalLong.empty();

  /// The symptoms from which the operator has not recovered in any run with this fault.
  private volatile List<Symptom> lasting = List.of();

  private volatile Optional<Symptom> suspicion = Optional.empty();

  FaultInvestigation(
      TrialFault fault,
      BaselineLearner learner,
      FindingGroups findings,
      Consumer<String> progress) {
    this.fault = fault;
    this.scenario = learner.context().scenario();
    this.learner = learner;
    this.findings = findings;
    this.progress = progress;
  }

  /// @param confirms false for a replay, which reports what it sees
  Trial run(boolean confirms) throws SpiException, InterruptedException {
    try {
      return switch (attempt()) {
        case TrialOutcome.Passed _ -> trial(Result.PASSED, "");
        case TrialOutcome.Skipped(String reason) -> trial(Result.SKIPPED, reason);
        case TrialOutcome.Varied _ -> trial(Result.UNTRIED, "the runs differed before the fault");
        case Diverged diverged -> {
          List<Symptom> unexplained = findings.unexplained(diverged.symptoms());
          lasting = unexplained.isEmpty() ? diverged.symptoms() : unexplained;
          suspicion = Optional.of(lasting.getFirst());
          yield confirms ? confirm(diverged) : report(diverged);
        }
      };
    } catch (ScenarioException broken) {
      return trial(
          suspicion.isPresent() ? Result.UNCONFIRMED : Result.UNTRIED,
          String.valueOf(broken.getMessage()));
    } catch (StoppedException stopped) {
      return suspicion
          .map(
              symptom ->
                  trial(
                      Result.UNCONFIRMED, "no time was left to confirm that " + symptom.headline()))
          .orElseGet(() -> trial(Result.UNTRIED, "no time was left"));
    }
  }

  private TrialOutcome attempt() throws SpiException, InterruptedException {
    List<Symptom> harmless =
        fault.type() == TrialFault.Type.CRASH ? learner.afterMissing(fault.step()) : List.of();
    for (int attempt = 1; ; attempt++) {
      try {
        TrialOutcome outcome = FaultTrial.run(learner.context(), fault, harmless, this);
        if (attempt == MAX_ATTEMPTS || !(outcome instanceof TrialOutcome.Varied varied)) {
          return outcome;
        }
        learner.add(varied.steps());
      } catch (ScenarioException broken) {
        if (attempt == MAX_ATTEMPTS) {
          throw broken;
        }
        progress.accept(fault + ": repeating a run that broke before it: " + broken.getMessage());
      }
    }
  }

  /// Ends early if another fault's finding has the same cause.
  private Trial confirm(Diverged first) throws SpiException, InterruptedException {
    Symptom suspect = lasting.getFirst();
    if (!findings.explains(findingOf(first))) {
      learner.challenge(first.step());
    }
    if (first.isExplainedBy(learner.baseline(), scenario.ignored())) {
      // The later steps are untried. This ends, because the baseline has grown and has a limit.
      lasting = List.of();
      suspicion = Optional.empty();
      return run(/* confirms= */ true);
    }
    ParallelLoop.<SpiException>run("repeat", REPEATS, REPEATS, _ -> repeat(first));
    return lasting.isEmpty()
        ? trial(Result.UNCONFIRMED, "did not repeat: " + suspect.describe())
        : report(first);
  }

  private void repeat(Diverged first) throws SpiException, InterruptedException {
    if (!findings.explains(findingOf(first))) {
      keepLasting(
          attempt() instanceof Diverged again && again.step() == first.step()
              ? again.symptoms()
              : List.of());
    }
  }

  private synchronized void keepLasting(List<Symptom> again) {
    lasting = lasting.stream().filter(symptom -> symptom.isAmong(again)).toList();
  }

  private Trial report(Diverged diverged) {
    Finding finding = findingOf(diverged);
    findings.add(finding);
    return trial(Result.FAILED, finding.title());
  }

  private Finding findingOf(Diverged diverged) {
    return new Finding(
        List.of(fault),
        diverged.fault(),
        diverged.events(),
        omittedWrites(diverged),
        scenario.describe(diverged.step()),
        lasting);
  }

  /// Only those of the objects with symptoms: others are often merged into one by chance.
  private List<String> omittedWrites(Diverged diverged) {
    Baseline baseline = learner.baseline();
    RandomNames names = baseline.names(diverged.step());
    Map<String, ObjectWrite> usual = baseline.writes(diverged.step());
    WriteIds ids = new WriteIds(names);
    diverged
        .state()
        .writesBy(Author.OPERATOR, diverged.step())
        .forEach(write -> usual.remove(ids.next(write)));
    List<String> affected = lasting.stream().map(Symptom::subject).toList();
    return usual.values().stream()
        .filter(write -> affected.contains(names.pattern(write.object()).toString()))
        .map(ObjectWrite::describe)
        .distinct()
        .limit(MAX_OMITTED_WRITES)
        .toList();
  }

  private Trial trial(Result result, String detail) {
    long now = System.nanoTime();
    return new Trial(fault, result, detail, Duration.ofNanos(now - start.orElse(now)));
  }

  @Override
  public void began() {
    start = OptionalLong.of(start.orElseGet(System::nanoTime));
  }

  @Override
  public boolean areLasting(List<Symptom> symptoms) {
    return findings.unexplained(symptoms).isEmpty()
        || lasting.stream().anyMatch(symptom -> symptom.isAmong(symptoms));
  }

  @Override
  public void awaitingRecovery(int step, List<Symptom> symptoms) {
    suspicion = Optional.of(symptoms.getFirst());
    progress.accept(
        "%s: %s; waiting up to %s for the operator to recover"
            .formatted(
                fault, symptoms.getFirst().headline(), GoDuration.format(scenario.recoveryTime())));
    learner.anticipateChallenge(step);
  }
}
