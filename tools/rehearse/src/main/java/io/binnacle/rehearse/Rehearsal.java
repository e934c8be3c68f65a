package io.binnacle.rehearse;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.explore.state.ObjectName;
import io.binnacle.manifests.ClusterDump;
import io.binnacle.server.BinnacleServer;
import io.binnacle.spi.SpiException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Makes a change in a copy of a cluster, and reports its consequences. Confined to one thread.
///
/// The copy first comes to rest by itself, so whatever happens afterwards is due to the change.
public final class Rehearsal {
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);

  /// On the real clock: a command that has seen nothing change for this long will wait forever.
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private final Source source;
  private final ClusterCopy copy;
  private final List<Finding> findings = new ArrayList<>();

  /// The user's command, which gets the copy's kubeconfig.
  public interface Command {
    /// Runs the command to its end, and returns its exit status.
    int run(Consumer<Running> started) throws SpiException, InterruptedException;
  }

  /// A command that has started.
  public interface Running {
    void kill() throws InterruptedException;
  }

  public Rehearsal(Source source, ClusterCopy copy) {
    this.source = source;
    this.copy = copy;
  }

  /// @param release the version to upgrade the copy to before the command runs
  public Report run(KubernetesRelease release, Optional<Command> command)
      throws SpiException, InterruptedException {
    Map<String, String> missing = source.missingIn(copy);
    Placeholders.create(source, missing.keySet(), copy);
    settle("before");
    Snapshot before = new Snapshot(copy);
    BinnacleServer.PreparedFork unchanged = copy.prepareFork();
    copy.journal().startRecording();
    copy.webhooks().note(AbsentWebhooks.Scope.WRITES);
    findings.addAll(Upgrade.run(copy, release));
    if (command.isPresent()) {
      run(command.get());
    }
    settle("after");
    Outcome outcome = Outcome.of(copy, before);
    boolean isUpgrade = !release.equals(source.release());
    addConsequences(outcome, new NextPods(outcome, unchanged), missing.keySet(), isUpgrade);
    Gaps gaps = new Gaps(outcome, copy.unknowns());
    gaps.addOperators();
    gaps.addHpas();
    gaps.addResources(missing, isUpgrade);
    if (copy.traffic().hasApplied() && ClusterDump.lacksFieldManagers(source.objects())) {
      copy.unknowns()
          .add(
              Unknown.Type.COPY,
              "managedFields",
              "the dump has none, so server-side apply acts differently");
    }
    return new Report(
        source.objects().size(),
        source.release(),
        before.problems().values().stream().mapToInt(List::size).sum(),
        findings.stream().sorted(Finding.ORDER).toList(),
        copy.unknowns().all());
  }

  private void settle(String when) {
    if (!copy.settle()) {
      copy.unknowns()
          .add(
              Unknown.Type.COPY,
              "controllers",
              "they did not come to rest " + when + " the change");
    }
  }

  private void run(Command command) throws SpiException, InterruptedException {
    CompletableFuture<Running> stop = new CompletableFuture<>();
    CompletableFuture<Void> ended = new CompletableFuture<>();
    FutureTask<Optional<String>> driver = new FutureTask<>(() -> drive(stop, ended));
    Thread.ofVirtual().name("rehearsal-clock").start(driver);
    int status;
    try {
      status = command.run(stop::complete);
    } finally {
      ended.complete(null);
    }
    Optional<String> awaited;
    try {
      awaited = driver.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("cannot advance the clock", e.getCause());
    }
    if (awaited.isPresent()) {
      findings.add(
          Finding.harmOfAll(
              Finding.Effect.BLOCKED, "the command would wait forever for " + awaited.get()));
    } else if (status != 0) {
      findings.add(
          Finding.harmOfAll(Finding.Effect.FAILED, "the command exited with code " + status));
    }
  }

  /// Advances the clock whenever the command waits for the cluster, and only then: new Pods must
  /// not become ready between two requests that the real cluster would get in quick succession.
  ///
  /// @return what the command was waiting for, if it had to be ended
  private Optional<String> drive(CompletableFuture<Running> stop, CompletableFuture<Void> ended)
      throws InterruptedException {
    while (!ended.isDone()) {
      Thread.sleep(CHECK_INTERVAL);
      if (copy.traffic().waiting().isEmpty()) {
        continue;
      }
      boolean wasSettled = copy.isSettled();
      boolean isSettled = copy.settle();
      if (copy.evictions().areWaiting()) {
        copy.advance(Evictions.RETRY);
      }
      Optional<CommandTraffic.Wait> wait = copy.traffic().waiting();
      boolean isHopeless =
          wasSettled && wait.filter(each -> each.unchanged().compareTo(PATIENCE) >= 0).isPresent();
      if ((isHopeless || !isSettled) && !ended.isDone()) {
        stop.join().kill();
        return Optional.of(wait.map(CommandTraffic.Wait::subject).orElse("the controllers"));
      }
    }
    return Optional.empty();
  }

  /// Later sources add only objects that have nothing as serious yet.
  private void addConsequences(
      Outcome outcome, NextPods next, Set<String> missing, boolean isUpgrade)
      throws SpiException, InterruptedException {
    WorkloadFindings workloads = new WorkloadFindings(outcome, missing);
    ObjectFindings others = new ObjectFindings(outcome);
    findings.addAll(workloads.all());
    findings.addAll(new Deletions(outcome).findings());
    addUnlessHarmed(next.rejections(isUpgrade));
    addUnlessHarmed(next.missingReferences(missing));
    addUnlessHarmed(others.lostRoutes());
    addUnlessHarmed(others.newProblems(workloads::explains));
    Set<ObjectName> listed = objectsOf(findings.stream());
    others.writes().stream()
        .filter(write -> !listed.contains(write.object().orElseThrow()))
        .forEach(findings::add);
  }

  private void addUnlessHarmed(List<Finding> more) {
    Set<ObjectName> harmed = objectsOf(findings.stream().filter(Finding::isHarmful));
    more.stream()
        .filter(finding -> !harmed.contains(finding.object().orElseThrow()))
        .forEach(findings::add);
  }

  private static Set<ObjectName> objectsOf(Stream<Finding> findings) {
    return findings.flatMap(finding -> finding.object().stream()).collect(Collectors.toSet());
  }
}
