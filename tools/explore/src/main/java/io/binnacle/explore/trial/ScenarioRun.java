package io.binnacle.explore.trial;

import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.explore.state.ClusterState;
import io.binnacle.explore.state.ClusterStateRecorder;
import io.binnacle.explore.state.ObjectWrite;
import io.binnacle.explore.state.ObjectWrite.Action;
import io.binnacle.explore.state.ObjectWrite.Author;
import io.binnacle.explore.state.RandomNames;
import io.binnacle.explore.state.StateComparison;
import io.binnacle.explore.state.Symptom;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A new cluster with a new operator process, which is taken through the steps of a scenario.
/// Confined to one thread.
final class ScenarioRun implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  /// Suffices when the operator has made its usual writes, with the usual result.
  private static final Duration BRIEF_QUIET = Duration.ofMillis(100);

  /// The operator gets this many settle times to open its ports, and for its first reaction to a
  /// step, since it may poll.
  private static final int PATIENCE_FACTOR = 4;

  /// For the built-in controllers to react to a step that the operator does not see.
  private static final Duration CONTROLLER_QUIET = Duration.ofMillis(250);

  /// How much longer than usual a step may take before it is a suspect.
  private static final int SLOWDOWN = 3;

  private static final int RECENT_WRITES = 50;

  /// How a request fails while the operator has yet to register a kind or to serve a webhook.
  private static final Pattern TOO_EARLY =
      Pattern.compile("there is no such kind|failed calling webhook|conversion webhook for");

  private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);

  private final RunContext context;
  private final Scenario scenario;
  private final SettleTimer settleTimer = new SettleTimer();
  private final FaultOccurrence occurrence = new FaultOccurrence();
  private final Story story = new Story(occurrence);
  private final OperatorSupervisor operator =
      new OperatorSupervisor(settleTimer, occurrence, story);
  private final ClusterStateRecorder changes;
  private final OperatorReads reads;
  private final RunObserver observer;
  private final Turns.Turn turn;
  private final TrialCluster cluster;
  private int step;
  private OptionalInt missedStep = OptionalInt.empty();
  private List<Symptom> tolerated = List.of();
  private Optional<Compared> compared = Optional.empty();

  private record Compared(int writes, List<Symptom> symptoms) {}

  /// Waits for a [turn][Turns].
  ScenarioRun(RunContext context, Optional<TrialFault> fault)
      throws SpiException, InterruptedException {
    this.context = context;
    this.scenario = context.scenario();
    this.changes = new ClusterStateRecorder(scenario.ignored());
    this.reads = new OperatorReads(fault);
    Optional<WriteFault> atWrite =
        fault
            .filter(each -> each.type().targetsWrite())
            .map(each -> new WriteFault(each, scenario, context.baseline()));
    this.observer =
        new RunObserver(changes, settleTimer, occurrence, story, operator, reads, atWrite);
    this.turn = context.turns().take();
    try {
      if (context.isStopped().getAsBoolean()) {
        throw new StoppedException();
      }
      this.cluster = context.clusters().open(observer, observer::observe);
    } catch (SpiException | InterruptedException | RuntimeException e) {
      turn.close();
      throw e;
    }
    observer.startRecording();
  }

  TrialCluster cluster() {
    return cluster;
  }

  OperatorSupervisor operator() {
    return operator;
  }

  SettleTimer settleTimer() {
    return settleTimer;
  }

  FaultOccurrence fault() {
    return occurrence;
  }

  Story story() {
    return story;
  }

  /// To be called before a wait for the recovery time.
  void beginLongWait() {
    turn.beginLongWait();
  }

  /// The step that has begun last.
  int step() {
    return step;
  }

  /// Notes that the operator will never see the result of the current step.
  ///
  /// @param harmless symptoms that follow from that, and are not reported from now on
  void markMissed(List<Symptom> harmless) {
    missedStep = OptionalInt.of(step);
    tolerated = harmless;
  }

  OptionalInt missedStep() {
    return missedStep;
  }

  /// Whether the current step has deleted an object that still waits for a finalizer.
  boolean hasPendingDeletion() {
    ClusterState state = changes.state();
    return state.writesBy(Author.STEP, step).stream()
        .anyMatch(write -> state.isTerminating(write.object()));
  }

  /// Does what a step specifies, without waiting for its effects.
  ///
  /// @param timeout for a script
  /// @throws ScenarioException if the step fails
  void perform(int number, Duration timeout) throws SpiException, InterruptedException {
    step = number;
    compared = Optional.empty();
    changes.beginStep(number);
    reads.beginStep(number);
    settleTimer.beginStep();
    if (number == 0) {
      operator.start(cluster);
      return;
    }
    story.add(scenario.describe(number));
    switch (scenario.steps().get(number - 1)) {
      case ScenarioStep.Apply apply -> send(() -> cluster.controlPlane().apply(apply.manifests()));
      case ScenarioStep.Delete delete -> send(() -> cluster.delete(delete.manifests()));
      case ScenarioStep.Script script -> runScript(script.file(), timeout);
    }
    settleTimer.reset();
  }

  /// Performs a step to which the operator cannot react.
  void performUnseen(int number) throws SpiException, InterruptedException {
    perform(number, usualLimit(number));
    awaitControllers();
  }

  void awaitControllers() throws SpiException, InterruptedException {
    await(usualLimit(step), () -> settleTimer.isQuietFor(CONTROLLER_QUIET));
  }

  /// Includes the time for a restart of the operator.
  Duration usualLimit(int number) {
    return context
        .baseline()
        .longestDuration(number)
        .plus(context.baseline().longestDuration(0))
        .plus(scenario.settleTime())
        .multipliedBy(SLOWDOWN);
  }

  /// Tries again while the operator is not ready for the requests, as a user would.
  private void send(Runnable requests) throws SpiException, InterruptedException {
    Deadline deadline = Deadline.after(patience());
    while (true) {
      try {
        requests.run();
        return;
      } catch (ControlPlaneException e) {
        String reason = String.valueOf(e.getMessage());
        if (!TOO_EARLY.matcher(reason).find() || operator.isAway() || !isRepeatable()) {
          throw stepFailure(reason, List.of());
        }
        if (deadline.passed()) {
          throw stepFailure(
              reason + "; if the operator needs more time, raise --settle", operator.lastOutput());
        }
        await(RETRY_INTERVAL, () -> false);
      }
    }
  }

  /// Whether the requests that the step has sent so far can be sent again.
  private boolean isRepeatable() {
    return changes.state().writesBy(Author.STEP, step).stream()
        .noneMatch(write -> write.object().isGenerated() || write.action() == Action.DELETE);
  }

  /// How long the operator may be silent while it is known to have work left.
  private Duration patience() {
    return scenario.settleTime().multipliedBy(PATIENCE_FACTOR);
  }

  private void runScript(Path file, Duration timeout) throws SpiException, InterruptedException {
    TrialCluster.Program script = cluster.startScript(file);
    if (!await(timeout, () -> script.exitCode().isPresent())) {
      throw stepFailure("the script did not finish", script.lastOutput());
    }
    int code = script.exitCode().orElseThrow();
    if (code != 0) {
      throw stepFailure("the script exited with code " + code, script.lastOutput());
    }
  }

  private ScenarioException stepFailure(String reason, List<String> output) {
    return new ScenarioException(scenario.describe(step) + " failed: " + reason, output);
  }

  /// Keeps the operator running until a condition holds.
  ///
  /// @return false after the timeout, or when waiting cannot help anymore
  boolean await(Duration timeout, BooleanSupplier condition)
      throws SpiException, InterruptedException {
    Deadline deadline = Deadline.after(timeout);
    while (!context.isStopped().getAsBoolean()) {
      operator.poll(cluster);
      if (observer.isFull() || operator.isCrashLooping()) {
        return false;
      }
      if (condition.getAsBoolean()) {
        return true;
      }
      if (deadline.passed()) {
        return false;
      }
      Thread.sleep(POLL_INTERVAL);
    }
    throw new StoppedException();
  }

  /// Waits until a step has settled that no fault has disturbed, or until one does.
  ///
  /// @param endsEarly whether the usual result ends the step. A run that defines it must not.
  /// @throws ScenarioException if neither happens
  void awaitSettledOrFault(boolean endsEarly) throws SpiException, InterruptedException {
    boolean expectsReaction = step > 0 && context.baseline().fewestWrites(step).orElse(1) > 0;
    BooleanSupplier hasWorkLeft =
        () -> step == 0 ? !hasStarted() : expectsReaction && settleTimer.operatorWrites() == 0;
    BooleanSupplier hasSettled =
        () ->
            (endsEarly && hasEndedAsUsual())
                || isQuietFor(patience())
                || (isQuietFor(scenario.settleTime()) && !hasWorkLeft.getAsBoolean());
    if (!await(
        scenario.stepTimeout().plus(patience()),
        () -> occurrence.hasOccurred() || hasSettled.getAsBoolean())) {
      Symptom symptom = whyUnsettled();
      throw new ScenarioException(
          "%s does not settle without faults: %s: %s; %s"
              .formatted(scenario.describe(step), symptom.subject(), symptom.detail(), remedy()),
          operator.lastOutput());
    }
  }

  private String remedy() {
    if (observer.isFull()) {
      return "the run has reached its limit of "
          + (RunObserver.MAX_BYTES >> 20)
          + " MiB of writes; if that is intended, use --ignore";
    }
    return "if that is intended, use " + (isOperatorUp() ? "--ignore or " : "") + "--step-timeout";
  }

  boolean hasEndedAsUsual() {
    return isAsExpectedFor(BRIEF_QUIET)
        && settleTimer.operatorWrites() >= context.baseline().fewestWrites(step).orElseThrow();
  }

  /// Whether the cluster has had the state of the baseline for some time, with the operator
  /// watching.
  boolean isAsExpectedFor(Duration time) {
    return !context.baseline().runs().isEmpty()
        && isQuietFor(time)
        && hasStarted()
        && symptoms().isEmpty();
  }

  /// Whether the operator has opened the watches and ports with which it usually starts. In the
  /// first run, those are all of its container's ports.
  boolean hasStarted() {
    Baseline baseline = context.baseline();
    return operator.connection().watched().keySet().containsAll(baseline.watches(0).keySet())
        && baseline.ports().orElseGet(cluster::operatorPorts).stream().allMatch(this::isListening);
  }

  private boolean isListening(int port) {
    return operator.isListening(cluster, port);
  }

  boolean isQuietFor(Duration time) {
    return isOperatorUp() && !observer.isFull() && settleTimer.isQuietFor(time);
  }

  private boolean isOperatorUp() {
    return operator.isConnected() && cluster.isOperatorReady();
  }

  /// Compares the present state with the baseline.
  List<Symptom> symptoms() {
    if (compared.filter(last -> last.writes() == changes.size()).isEmpty()) {
      ClusterState state = changes.state();
      StateComparison comparison =
          new StateComparison(context.baseline().statesByStep(), step, state, scenario.ignored());
      List<Symptom> symptoms =
          comparison.symptoms(missedStep).stream()
              .filter(symptom -> !symptom.isAmong(tolerated))
              .toList();
      compared = Optional.of(new Compared(state.writes().size(), symptoms));
    }
    return compared.get().symptoms();
  }

  Symptom whyUnsettled() {
    List<ObjectWrite> writes = changes.state().writes().reversed();
    if (!isOperatorUp() || writes.isEmpty()) {
      String problem =
          operator.isConnected()
              ? "it does not become ready"
              : "it sends no request for a resource";
      return Symptom.of(
          Symptom.Type.UNSETTLED,
          "the operator",
          operator.isCrashLooping() ? "it keeps exiting" : problem);
    }
    // A loop can have several objects, and another run must select the same.
    RandomNames names = context.baseline().names(step);
    List<ObjectWrite> recent =
        writes.stream().takeWhile(write -> write.step() == step).limit(RECENT_WRITES).toList();
    ObjectWrite typical =
        recent.stream()
            .limit(recent.size() / 2)
            .min(Comparator.comparing(ObjectWrite::author).thenComparing(ObjectWrite::describe))
            .orElse(writes.getFirst());
    return Symptom.of(
        Symptom.Type.UNSETTLED,
        names.pattern(typical.object()).toString(),
        (typical.isByOperator() ? "the operator" : "a controller")
            + " continues to "
            + typical.describe());
  }

  StepResult result() {
    return new StepResult(
        changes.state(),
        operator.connection().watched(),
        reads.ids(),
        cluster.operatorPorts().stream().filter(this::isListening).collect(Collectors.toSet()),
        settleTimer.duration(),
        settleTimer.longestPause());
  }

  @Override
  public void close() {
    try (turn;
        cluster) {
      operator.kill();
    }
  }
}
