package io.binnacle.controllers.replicaset;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.common.ConcurrentCalls;
import io.binnacle.controllers.common.ReconcileLimiter.Turn;
import io.binnacle.controllers.common.workload.ControllerRefManager;
import io.binnacle.controllers.common.workload.PodControl;
import io.binnacle.controllers.common.workload.WorkloadController;
import io.binnacle.kinds.meta.Selectors;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.ApiObject;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.ResourceType;
import io.binnacle.views.apps.v1.ReplicaSet;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.ReplicationController;
import io.binnacle.views.meta.v1.OwnerReference;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Creates and deletes pods, so that each ReplicaSet or ReplicationController has as many as its
/// `spec.replicas` says.
///
/// @param <O> the kind. Both are read as ReplicaSets, since only their selectors differ
public final class ReplicaSetController<O extends ResourceObject<O>> extends WorkloadController {
  /// How many pods one reconciliation may create or delete, as upstream's `BurstReplicas`.
  private static final int BURST = 500;

  /// A reconciliation that has read all pods of a very large set may change this part of them at
  /// once, so that the cost per pod does not grow with its size.
  private static final int BURST_PART_OF_SET = 10;

  private final TypedInformer<O> owners;
  private final Function<O, LabelSelector> selectorOf;
  private final ControllerRefManager<O, Pod> refManager;
  private final ReplicaCounter counter;
  private final boolean reportsTerminating;

  public static TypedController ofReplicaSets(PluginContext context) {
    return new ReplicaSetController<>(
        ReplicaSet.TYPE, set -> Selectors.of(set.spec().selector()), context);
  }

  public static TypedController ofReplicationControllers(PluginContext context) {
    return new ReplicaSetController<>(
        ReplicationController.TYPE, rc -> Selectors.ofLabels(rc.spec().selector()), context);
  }

  private ReplicaSetController(
      ResourceType<O> type, Function<O, LabelSelector> selectorOf, PluginContext context) {
    super(context.clock());
    this.owners = TypedInformer.of(context, type);
    this.selectorOf = selectorOf;
    this.refManager = new ControllerRefManager<>(owners, TypedInformer.of(context, Pod.TYPE));
    this.counter = new ReplicaCounter(type.kind().kind());
    this.reportsTerminating =
        type.equals(ReplicaSet.TYPE)
            && FeatureGate.DEPLOYMENT_REPLICA_SET_TERMINATING_REPLICAS.isEnabledIn(
                context.kubernetesFeatures());
  }

  @Override
  public List<Trigger> triggers() {
    Trigger.Keys ownersOfPod = ofOwned(refManager.trigger(selectorOf)).keys();
    return List.of(
        Triggers.self(owners.type()),
        Triggers.onChange(
            Pod.TYPE,
            (before, after) ->
                counter.update(before, after)
                        || after.filter(ReplicaSetController::isOrphan).isPresent()
                    ? ownersOfPod.of(before.map(Pod::json), after.map(Pod::json))
                    : List.of()));
  }

  private static boolean isOrphan(Pod pod) {
    return pod.controllerRef().isEmpty();
  }

  @Override
  protected Result reconcile(ObjectKey key, Turn turn, TypedClient client)
      throws SpiException, InterruptedException {
    Optional<O> stored = owners.get(key);
    if (stored.isEmpty()) {
      return new Result.Done();
    }
    O owner = stored.get();
    ReplicaSet set = ReplicaSet.of(owner.json());
    LabelSelector selector = selectorOf.apply(owner);
    ReplicaCounts counted = counter.of(owner);
    Optional<List<Pod>> pods =
        mustReadPods(set, selector, counted)
            ? Optional.of(claim(owner, selector, client))
            : Optional.empty();
    int active = pods.map(ReplicaCounts::of).orElse(counted).active();
    int missing = owner.isBeingDeleted() ? 0 : set.spec().replicas().orElse(0) - active;
    boolean mustWait = missing != 0 && !turn.tryTake();
    if (mustWait && active == 0 && set.status().observedGeneration() == 0) {
      return new Result.Done(); // There is nothing to report yet.
    }
    Optional<SpiException> failure =
        mustWait ? Optional.empty() : scale(owner, missing, pods.orElse(List.of()), client);

    Instant now = clock.instant();
    // Scaling can take seconds, so the pods are counted again where that is free. The reason of a
    // failure follows from the former count: a creation that timed out may still have succeeded.
    ReplicaCounts replicas =
        pods.map(ReplicaCounts::of)
            .orElseGet(() -> failure.isPresent() ? counted : counter.of(owner));
    ReplicaStatus status =
        new ReplicaStatus(
            set,
            replicas.selectedBy(selector),
            notYetAvailable(set, pods.orElse(List.of()), now),
            now);
    ReplicaSet reported =
        mustWait
            ? status.withCounts(reportsTerminating)
            : status.update(reportsTerminating, failure);
    if (!reported.equals(set)) {
      client.updateStatus(owners.type().view(reported.json()));
    }
    Optional<Duration> delay =
        Pods.untilNextAvailable(
            status.notYetAvailable().stream(), set.spec().minReadySeconds(), now);
    if (failure.isPresent()) {
      delay.ifPresent(limit -> retryWithin(key, limit));
      throw failure.get();
    }
    return delay.<Result>map(Result.Again::new).orElseGet(Result.Done::new);
  }

  /// Whether the numbers of pods are not enough: some must be deleted, released or adopted, or
  /// their availability depends on when each became ready.
  private boolean mustReadPods(ReplicaSet set, LabelSelector selector, ReplicaCounts counted) {
    return counted.active() > set.spec().replicas().orElse(0)
        || set.spec().minReadySeconds() > 0
        || counted.selectedBy(selector).active() < counted.active()
        || refManager.orphans(set.namespace()).stream()
            .anyMatch(pod -> selector.selects(pod.json()));
  }

  /// Pods that have ended or are being deleted keep the owner that they have, or none.
  private List<Pod> claim(O owner, LabelSelector selector, TypedClient client) throws SpiException {
    return refManager.claim(
        owner, pod -> Pods.isActive(pod) ? selector.selects(pod.json()) : !isOrphan(pod), client);
  }

  private static List<Pod> notYetAvailable(ReplicaSet set, List<Pod> pods, Instant now) {
    return pods.stream()
        .filter(pod -> Pods.isActive(pod) && Pods.isReady(pod))
        .filter(pod -> !Pods.isAvailable(pod, set.spec().minReadySeconds(), now))
        .toList();
  }

  /// Creates missing pods, or deletes those that are too many.
  ///
  /// @param missing negative if there are too many
  /// @param pods the owner's pods, if they have been read
  /// @return the first failure
  private Optional<SpiException> scale(O owner, int missing, List<Pod> pods, TypedClient client)
      throws InterruptedException {
    int maxChanges = Math.max(BURST, pods.size() / BURST_PART_OF_SET);
    PodControl control = new PodControl(client, owner);
    if (missing > 0) {
      Pod pod = PodControl.podOf(ReplicaSet.of(owner.json()).spec().template(), owner);
      return ConcurrentCalls.slowStart(Math.min(missing, maxChanges), _ -> control.create(pod))
          .failure();
    }
    if (missing < 0) {
      List<Pod> surplus =
          new DeletionOrder(relatedPods(owner), clock.instant())
              .first(Math.min(-missing, maxChanges), pods.stream().filter(Pods::isActive).toList());
      return ConcurrentCalls.forEach(surplus, control::delete).failure();
    }
    return Optional.empty();
  }

  /// Returns the pods of all ReplicaSets that belong to the same Deployment. As in Kubernetes, a
  /// ReplicaSet without one has no related pods, so it does not spread its own.
  private List<Pod> relatedPods(O owner) {
    Optional<String> deployment = controllerUid(owner);
    return owners.list(owner.namespace()).stream()
        .filter(other -> deployment.isPresent() && controllerUid(other).equals(deployment))
        .flatMap(related -> refManager.controlledBy(related).stream())
        .toList();
  }

  private static Optional<String> controllerUid(ApiObject<?> object) {
    return object.controllerRef().map(OwnerReference::uid);
  }
}
