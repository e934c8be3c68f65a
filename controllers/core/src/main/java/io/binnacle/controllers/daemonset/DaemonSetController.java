package io.binnacle.controllers.daemonset;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.common.ConcurrentCalls;
import io.binnacle.controllers.common.ReconcileLimiter.Turn;
import io.binnacle.controllers.common.workload.ControllerRefManager;
import io.binnacle.controllers.common.workload.PodControl;
import io.binnacle.controllers.common.workload.WorkloadController;
import io.binnacle.controllers.history.Revision;
import io.binnacle.controllers.history.RevisionHistory;
import io.binnacle.kinds.meta.Selectors;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.Value;
import io.binnacle.views.apps.v1.DaemonSet;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Runs a pod of each DaemonSet on every node that must have one.
public final class DaemonSetController extends WorkloadController {

  /// The maximum number of pods that one reconciliation creates, and that it deletes.
  private static final int MAX_CHANGES = 250;

  private final TypedInformer<DaemonSet> daemonSets;
  private final TypedInformer<Node> nodes;
  private final ControllerRefManager<DaemonSet, Pod> refManager;
  private final RevisionHistory<DaemonSet> history;
  private final FailedPodBackoff backoff = new FailedPodBackoff();

  public DaemonSetController(PluginContext context) {
    super(context.clock());
    this.daemonSets = TypedInformer.of(context, DaemonSet.TYPE);
    this.nodes = TypedInformer.of(context, Node.TYPE);
    this.refManager = new ControllerRefManager<>(daemonSets, TypedInformer.of(context, Pod.TYPE));
    this.history =
        new RevisionHistory<>(
            context,
            daemonSets,
            DaemonPod.HASH,
            set -> set.spec().template(),
            set -> set.status().collisionCount().orElse(0));
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.self(DaemonSet.TYPE),
        ofOwned(refManager.trigger(DaemonSetController::selectorOf)),
        history.trigger(DaemonSetController::selectorOf),
        Triggers.onChange(Node.TYPE, this::affectedByNode));
  }

  private static LabelSelector selectorOf(DaemonSet daemonSet) {
    return Selectors.of(daemonSet.spec().selector());
  }

  /// Returns the DaemonSets that may need to create or delete a pod after a change of a node. Most
  /// changes are only heartbeats of kubelets. As in Kubernetes, a deleted node or a new
  /// `NoSchedule` taint reaches the status only with the next change of the DaemonSet or its pods.
  private List<ObjectKey> affectedByNode(Optional<Node> before, Optional<Node> after) {
    if (after.isEmpty() || placementFields(before).equals(placementFields(after))) {
      return List.of();
    }
    return daemonSets.list().stream()
        .filter(
            daemonSet -> {
              PlacementRules rules = PlacementRules.of(daemonSet);
              Placement placement = rules.placementOn(after.get());
              return !before.map(rules::placementOn).equals(Optional.of(placement))
                  && (placement != Placement.MAY_STAY
                      || daemonSet.status().numberMisscheduled() > 0);
            })
        .map(DaemonSet::key)
        .toList();
  }

  private static Optional<List<Value>> placementFields(Optional<Node> node) {
    return node.map(
        found ->
            List.of(Value.of(found.name()), found.labels().json(), found.spec().taints().json()));
  }

  @Override
  protected Result reconcile(ObjectKey key, Turn turn, TypedClient client)
      throws SpiException, InterruptedException {
    Optional<DaemonSet> found =
        daemonSets.get(key).filter(daemonSet -> !daemonSet.isBeingDeleted());
    if (found.isEmpty()) {
      return new Result.Done();
    }
    DaemonSet daemonSet = found.get();
    boolean hasNewSpec =
        daemonSet.status().observedGeneration() < daemonSet.metadata().generation();
    if (hasNewSpec && !turn.tryTake()) {
      return new Result.Done();
    }
    PodControl podControl = new PodControl(client, daemonSet);
    LabelSelector selector = selectorOf(daemonSet);
    if (selector.isEmpty()) {
      client.recordEvent(
          daemonSet,
          EventType.WARNING,
          "SelectingAll",
          "This daemon set is selecting all pods. A non-empty selector is required.");
      return new Result.Done();
    }
    DaemonRevisions repair = new DaemonRevisions(client);
    List<Revision> revisions = repair.label(history.claim(daemonSet, selector, client));
    RevisionHistory.Current current = history.current(daemonSet, revisions, client);
    List<Pod> pods = refManager.claim(daemonSet, selector, client);
    if (repair.mergeInto(current.revision(), revisions, pods)) {
      return new Result.Again(Duration.ZERO);
    }
    DaemonState state =
        DaemonState.of(
            daemonSet,
            current.revision().object().label(DaemonPod.HASH).orElse(""),
            nodes.list(),
            pods,
            clock.instant());

    PlacementPlanner planner = new PlacementPlanner(state, backoff);
    planner.ended().forEach(pod -> recordEndedPod(pod, podControl));
    PodPlan plan =
        planner.plan().isEmpty() && state.updatesPods()
            ? new RollingUpdate(state).plan()
            : planner.plan();
    Optional<SpiException> failure = execute(plan, state, podControl);
    if (failure.isEmpty()) {
      deleteOldRevisions(daemonSet, current.revision(), revisions, pods, client);
    }
    DaemonSet updated = new NodeCounts(state).update(current.collisions());
    if (!updated.equals(daemonSet)) {
      client.updateStatus(updated);
    }
    Stream<Pod> placed = state.podsByNode().values().stream().flatMap(List::stream);
    Optional<Duration> untilAvailable =
        Pods.untilNextAvailable(placed, state.minReadySeconds(), state.now());
    Optional<Duration> delay =
        Stream.concat(planner.delay().stream(), untilAvailable.stream()).min(Duration::compareTo);
    if (failure.isPresent()) {
      delay.ifPresent(limit -> retryWithin(key, limit));
      throw failure.get();
    }
    return delay.<Result>map(Result.Again::new).orElseGet(Result.Done::new);
  }

  private static void recordEndedPod(Pod pod, PodControl podControl) {
    boolean hasFailed = pod.status().phase().equals("Failed");
    podControl
        .client()
        .recordEvent(
            podControl.owner(),
            hasFailed ? EventType.WARNING : EventType.NORMAL,
            hasFailed ? "FailedDaemonPod" : "SucceededDaemonPod",
            "Found %s daemon pod %s on node %s, will try to %s it"
                .formatted(
                    hasFailed ? "failed" : "succeeded",
                    pod.key(),
                    DaemonPod.nodeOf(pod),
                    hasFailed ? "kill" : "delete"));
  }

  /// @return the first failure
  private static Optional<SpiException> execute(
      PodPlan plan, DaemonState state, PodControl podControl) throws InterruptedException {
    Pod pod = DaemonPod.of(state.daemonSet(), state.hash());
    List<String> lacking = plan.nodes().stream().limit(MAX_CHANGES).toList();
    Optional<SpiException> creationFailure =
        ConcurrentCalls.slowStart(lacking, node -> podControl.create(DaemonPod.withNode(pod, node)))
            .failure();
    Optional<SpiException> deletionFailure =
        ConcurrentCalls.forEach(
                plan.surplus().stream().limit(MAX_CHANGES).toList(), podControl::delete)
            .failure();
    return creationFailure.or(() -> deletionFailure);
  }

  /// Deletes the oldest revisions that no pod uses, if there are more than `revisionHistoryLimit`.
  private static void deleteOldRevisions(
      DaemonSet daemonSet,
      Revision current,
      List<Revision> revisions,
      List<Pod> pods,
      TypedClient client)
      throws SpiException {
    List<Revision> old =
        revisions.stream().filter(revision -> !revision.name().equals(current.name())).toList();
    Set<Optional<String>> used = new HashSet<>();
    pods.forEach(pod -> used.add(pod.label(DaemonPod.HASH)));
    List<Revision> unused =
        old.stream()
            .filter(revision -> !used.contains(revision.object().label(DaemonPod.HASH)))
            .toList();
    int limit = daemonSet.spec().revisionHistoryLimit().orElse(0);
    RevisionHistory.deleteOldest(old.size() - limit, unused, client);
  }
}
