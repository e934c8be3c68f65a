package io.binnacle.explore;

import io.binnacle.apimachinery.time.GoDuration;
import io.binnacle.explore.state.Symptom;
import io.binnacle.explore.trial.Baseline;
import io.binnacle.explore.trial.ReferenceRun;
import io.binnacle.explore.trial.RunContext;
import io.binnacle.explore.trial.Scenario;
import io.binnacle.explore.trial.ScenarioException;
import io.binnacle.explore.trial.StepResult;
import io.binnacle.explore.trial.TrialCluster;
import io.binnacle.explore.trial.Turns;
import io.binnacle.spi.SpiException;
import io.binnacle.threads.ParallelLoop;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Learns the [Baseline], and challenges it before a finding rests on it. Thread-safe.
final class BaselineLearner implements AutoCloseable {
  private static final int FIRST_RUNS = 3;

  /// A value that depends on a race can be the same in the first runs, so each suspect adds some.
  private static final int RUNS_PER_SUSPECT = 2;

  private static final int MAX_RUNS = 20;

  /// For a run that breaks, although the first one has worked.
  private static final int MAX_ATTEMPTS = 3;

  private final Scenario scenario;
  private final TrialCluster.Factory clusters;
  private final Turns turns;
  private final BooleanSupplier isStopped;
  private final Consumer<String> progress;
  private final AtomicReference<Baseline> baseline = new AtomicReference<>(Baseline.EMPTY);
  private final AtomicInteger runs = new AtomicInteger();
  private final ExecutorService background = Executors.newVirtualThreadPerTaskExecutor();

  // These are by step.
  private final Map<Integer, Future<ReferenceRun>> lingering = new ConcurrentHashMap<>();
  private final Map<Integer, Future<List<Symptom>>> missing = new ConcurrentHashMap<>();
  private final Set<Integer> stepsAtRest = ConcurrentHashMap.newKeySet();

  private volatile Optional<Duration> latePause = Optional.empty();
  private volatile boolean isClosed;

  BaselineLearner(
      Scenario scenario,
      TrialCluster.Factory clusters,
      Turns turns,
      BooleanSupplier isStopped,
      Consumer<String> progress) {
    this.scenario = scenario;
    this.clusters = clusters;
    this.turns = turns;
    this.isStopped = isStopped;
    this.progress = progress;
  }

  Baseline baseline() {
    return baseline.get();
  }

  /// Returns the context for a run, which stops if the baseline turns out to be incomplete.
  RunContext context() {
    return new RunContext(
        scenario,
        baseline(),
        clusters,
        turns,
        () -> isClosed || latePause.isPresent() || isStopped.getAsBoolean());
  }

  /// Present if the operator has paused for longer than the settle time, which voids all results.
  Optional<Duration> latePause() {
    return latePause;
  }

  /// The first run is alone, because the others wait for what it has seen.
  void learn() throws SpiException, InterruptedException {
    announce(1);
    addFirst(
        ReferenceRun.of(context(), runs.getAndIncrement(), scenario.lastStep(), Duration.ZERO));
    ParallelLoop.<SpiException>run(
        "reference",
        FIRST_RUNS - 1,
        turns.working(),
        index -> {
          announce(index + 2);
          addFirst(run(scenario.lastStep(), Duration.ZERO));
        });
  }

  private void announce(int run) {
    progress.accept("running the scenario without faults (%s of %s)".formatted(run, FIRST_RUNS));
  }

  private void addFirst(ReferenceRun run) throws ScenarioException {
    if (run.steps().getLast().state().writes().stream()
        .noneMatch(write -> write.isByOperator() && write.step() > 0)) {
      throw new ScenarioException(
          "the operator reacted to no step; check that it uses KUBECONFIG and may write in the"
              + " steps' namespace, or raise --settle",
          run.output());
    }
    add(run.steps());
  }

  private ReferenceRun run(int lastStep, Duration linger)
      throws SpiException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        return ReferenceRun.of(context(), runs.getAndIncrement(), lastStep, linger);
      } catch (ScenarioException broken) {
        if (attempt == MAX_ATTEMPTS) {
          throw broken;
        }
        progress.accept("repeating a run without faults: " + broken.getMessage());
      }
    }
  }

  void add(List<StepResult> run) {
    baseline.updateAndGet(known -> known.runs().size() < MAX_RUNS ? known.with(run) : known);
  }

  /// See [ReferenceRun#afterMissing].
  List<Symptom> afterMissing(int step) throws SpiException, InterruptedException {
    return resultOf(
        missing.computeIfAbsent(
            step, _ -> background.submit(() -> ReferenceRun.afterMissing(context(), step))));
  }

  /// Begins the long part of a [#challenge] that may follow, if that delays no other run much.
  void anticipateChallenge(int step) {
    if (turns.total() > scenario.lastStep() + 1) {
      var _ = linger(step);
    }
  }

  /// Waits as long as a trial does: a restarted operator does at once what a timer would have made
  /// it do later.
  private Future<ReferenceRun> linger(int step) {
    return lingering.computeIfAbsent(
        step,
        _ -> {
          progress.accept(
              "checking for %s that the result of %s lasts without faults"
                  .formatted(GoDuration.format(scenario.recoveryTime()), scenario.describe(step)));
          return background.submit(() -> run(step, scenario.recoveryTime()));
        });
  }

  /// Runs the scenario again up to a step, and checks that its result lasts.
  void challenge(int step) throws SpiException, InterruptedException {
    Future<ReferenceRun> lasting = linger(step);
    ParallelLoop.<SpiException>run(
        "reference",
        Math.min(RUNS_PER_SUSPECT, MAX_RUNS - baseline().runs().size()),
        turns.working(),
        _ -> add(run(step, Duration.ZERO).steps()));
    ReferenceRun run = resultOf(lasting);
    if (run.latePause().isPresent()) {
      latePause = run.latePause();
    }
    if (stepsAtRest.add(step)) {
      add(run.steps());
    }
  }

  private static <T> T resultOf(Future<T> run) throws SpiException, InterruptedException {
    try {
      return run.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof SpiException cause) {
        throw cause;
      }
      throw new IllegalStateException("a run without faults has failed", e);
    }
  }

  /// Stops the runs whose results nobody needs, and waits for their end.
  @Override
  public void close() {
    isClosed = true;
    background.close();
  }
}
