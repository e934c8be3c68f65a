package io.binnacle.controllers.daemonset;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.history.Revision;
import io.binnacle.controllers.history.RevisionHistory;
import io.binnacle.controllers.meta.ConcurrentCalls;
import io.binnacle.controllers.meta.ControllerRefManager;
import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.RetryLimit;
import io.binnacle.controllers.pod.Nodes;
import io.binnacle.controllers.pod.PodControl;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/// Runs a pod of each DaemonSet on every node that must have one.
public final class DaemonSetController implements Controller {
  static final GroupVersionResource DAEMON_SETS =
      new GroupVersionResource("apps", "v1", "daemonsets");
  static final GroupVersionKind KIND = new GroupVersionKind("apps", "v1", "DaemonSet");

  /// The maximum number of pods that one reconciliation creates, and that it deletes.
  private static final int MAX_CHANGES = 250;

  private final Informer daemonSets;
  private final Informer nodes;
  private final ControllerRefManager refManager;
  private final RevisionHistory history;
  private final FailedPodBackoff backoff = new FailedPodBackoff();
  private final Clock clock;
  private final RetryLimit retryLimit = new RetryLimit();

  public DaemonSetController(PluginContext context) {
    this.daemonSets = context.informer(DAEMON_SETS);
    this.nodes = context.informer(Nodes.RESOURCE);
    this.refManager =
        new ControllerRefManager(DAEMON_SETS, KIND, Pods.RESOURCE, context.informer(Pods.RESOURCE));
    this.history =
        new RevisionHistory(
            DAEMON_SETS, KIND, DaemonPod.HASH, context.informer(RevisionHistory.RESOURCE));
    this.clock = context.clock();
  }

  @Override
  public void setQueue(ReconcileQueue queue) {
    retryLimit.setQueue(queue);
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        ChangeTrigger.of(Trigger.self(DAEMON_SETS)),
        refManager.trigger(daemonSets, DaemonSetController::selectorOf),
        history.trigger(daemonSets, DaemonSetController::selectorOf),
        new ChangeTrigger(Nodes.RESOURCE, this::affectedByNode));
  }

  private static LabelSelector selectorOf(ObjectValue daemonSet) {
    return LabelSelector.of(daemonSet.object("spec", "selector"));
  }

  /// Returns the DaemonSets whose pods depend on what has changed in a node. Most changes are only
  /// heartbeats of kubelets.
  private List<ObjectKey> affectedByNode(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    if (placementFields(before).equals(placementFields(after))) {
      return List.of();
    }
    return daemonSets.list("").stream()
        .filter(
            daemonSet -> {
              PlacementRules rules = PlacementRules.of(daemonSet);
              return !before.map(rules::placementOn).equals(after.map(rules::placementOn));
            })
        .map(ObjectMeta::key)
        .toList();
  }

  private static List<Optional<Value>> placementFields(Optional<ObjectValue> node) {
    return List.of(
        node.flatMap(object -> object.at("metadata", "name")),
        node.flatMap(object -> object.at("metadata", "labels")),
        node.flatMap(object -> object.at("spec", "taints")));
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client)
      throws SpiException, InterruptedException {
    Optional<ObjectValue> found =
        daemonSets.get(key).filter(daemonSet -> !ObjectMeta.isBeingDeleted(daemonSet));
    if (found.isEmpty()) {
      return new Result.Done();
    }
    ObjectValue daemonSet = found.get();
    PodControl podControl =
        new PodControl(
            client,
            daemonSet
                .with("apiVersion", Value.of(KIND.apiVersion()))
                .with("kind", Value.of(KIND.kind())));
    LabelSelector selector = selectorOf(daemonSet);
    if (selector.isEmpty()) {
      client.recordEvent(
          podControl.owner(),
          EventType.WARNING,
          "SelectingAll",
          "This daemon set is selecting all pods. A non-empty selector is required.");
      return new Result.Done();
    }
    List<Revision> revisions = history.claim(daemonSet, selector, client);
    RevisionHistory.Current current = history.current(daemonSet, revisions, client);
    List<ObjectValue> pods = refManager.claim(daemonSet, selector, client);
    DaemonState state =
        DaemonState.of(
            daemonSet,
            ObjectMeta.labels(current.revision().object()).text(DaemonPod.HASH).orElse(""),
            nodes.list(""),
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
    DaemonSetStatus status = new DaemonSetStatus(state);
    ObjectValue updated = status.update(current.collisions());
    if (!updated.equals(daemonSet)) {
      var _ = client.update(DAEMON_SETS, "status", updated);
    }
    Optional<Duration> delay =
        Stream.concat(planner.delay().stream(), status.nextAvailability().stream())
            .min(Duration::compareTo);
    if (failure.isPresent()) {
      delay.ifPresent(limit -> retryLimit.retryWithin(key, limit));
      throw failure.get();
    }
    return delay.<Result>map(Result.Again::new).orElseGet(Result.Done::new);
  }

  private static void recordEndedPod(ObjectValue pod, PodControl podControl) {
    boolean hasFailed = Pods.phase(pod).equals("Failed");
    podControl
        .client()
        .recordEvent(
            podControl.owner(),
            hasFailed ? EventType.WARNING : EventType.NORMAL,
            hasFailed ? "FailedDaemonPod" : "SucceededDaemonPod",
            "Found %s daemon pod %s on node %s, will try to %s it"
                .formatted(
                    hasFailed ? "failed" : "succeeded",
                    ObjectMeta.key(pod),
                    DaemonPod.nodeOf(pod),
                    hasFailed ? "kill" : "delete"));
  }

  /// @return the first failure
  private static Optional<SpiException> execute(
      PodPlan plan, DaemonState state, PodControl podControl) throws InterruptedException {
    ObjectValue pod = DaemonPod.of(state.daemonSet(), state.hash());
    Queue<String> nodesWithoutPod = new ConcurrentLinkedQueue<>(plan.nodes());
    Optional<SpiException> creationFailure =
        ConcurrentCalls.slowStart(
                Math.min(MAX_CHANGES, plan.nodes().size()),
                _ -> podControl.create(DaemonPod.withNode(pod, nodesWithoutPod.remove())))
            .failure();
    Optional<SpiException> deletionFailure =
        ConcurrentCalls.forEach(
                plan.surplus().stream().limit(MAX_CHANGES).toList(), podControl::delete)
            .failure();
    return creationFailure.or(() -> deletionFailure);
  }

  /// Deletes the oldest revisions that no pod uses, if there are more than `revisionHistoryLimit`.
  private static void deleteOldRevisions(
      ObjectValue daemonSet,
      Revision current,
      List<Revision> revisions,
      List<ObjectValue> pods,
      ControllerClient client)
      throws SpiException {
    List<Revision> old =
        revisions.stream().filter(revision -> !revision.name().equals(current.name())).toList();
    Set<Optional<String>> used = new HashSet<>();
    pods.forEach(pod -> used.add(ObjectMeta.labels(pod).text(DaemonPod.HASH)));
    List<Revision> unused =
        old.stream()
            .filter(
                revision ->
                    !used.contains(ObjectMeta.labels(revision.object()).text(DaemonPod.HASH)))
            .toList();
    int limit = FieldValues.number(daemonSet, "spec", "revisionHistoryLimit");
    RevisionHistory.deleteOldest(old.size() - limit, unused, client);
  }
}
