package io.binnacle.controllers.replicaset;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.common.ConcurrentCalls;
import io.binnacle.controllers.common.RetryLimit;
import io.binnacle.controllers.common.pod.Pods;
import io.binnacle.controllers.common.workload.ControllerRefManager;
import io.binnacle.controllers.common.workload.PodControl;
import io.binnacle.kinds.meta.Selectors;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.ApiObject;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.ResourceType;
import io.binnacle.views.apps.v1.ReplicaSet;
import io.binnacle.views.apps.v1.ReplicaSetSpec;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.ReplicationController;
import io.binnacle.views.meta.v1.OwnerReference;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Creates and deletes pods, so that each ReplicaSet or ReplicationController has as many as its
/// `spec.replicas` says.
///
/// @param <O> the kind. Both are read as ReplicaSets, since only their selectors differ
public final class ReplicaSetController<O extends ResourceObject<O>> implements TypedController {
  /// How many pods one reconciliation may create or delete, as upstream's `BurstReplicas`.
  private static final int BURST = 500;

  /// Each reconciliation reads all pods of the set. A very large set may therefore change this part
  /// of them at once, so that the cost per pod does not grow with its size.
  private static final int BURST_PART_OF_SET = 10;

  private final TypedInformer<O> owners;
  private final Function<O, LabelSelector> selectorOf;
  private final ControllerRefManager<O, Pod> refManager;
  private final boolean reportsTerminating;
  private final Clock clock;
  private final RetryLimit retryLimit = new RetryLimit();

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
    this.owners = TypedInformer.of(context, type);
    this.selectorOf = selectorOf;
    this.refManager = new ControllerRefManager<>(owners, TypedInformer.of(context, Pod.TYPE));
    this.reportsTerminating =
        type.equals(ReplicaSet.TYPE)
            && FeatureGate.DEPLOYMENT_REPLICA_SET_TERMINATING_REPLICAS.isEnabledIn(
                context.kubernetesFeatures());
    this.clock = context.clock();
  }

  @Override
  public void setQueue(ReconcileQueue queue) {
    retryLimit.setQueue(queue);
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(Triggers.self(owners.type()), refManager.trigger(selectorOf));
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client)
      throws SpiException, InterruptedException {
    Optional<O> stored = owners.get(key);
    if (stored.isEmpty()) {
      return new Result.Done();
    }
    O owner = stored.get();
    LabelSelector selector = selectorOf.apply(owner);
    // Pods that have ended or are being deleted keep the owner that they have, or none.
    List<Pod> claimed =
        refManager.claim(
            owner,
            pod ->
                Pods.isActive(pod) ? selector.selects(pod.json()) : pod.controllerRef().isPresent(),
            client);
    List<Pod> active = claimed.stream().filter(Pods::isActive).toList();
    Optional<SpiException> failure =
        owner.isBeingDeleted() ? Optional.empty() : scale(owner, active, client);
    Instant now = clock.instant();
    ReplicaStatus status = new ReplicaStatus(ReplicaSet.of(owner.json()), active, now);
    long terminating =
        claimed.stream().filter(pod -> isTerminating(pod) && selector.selects(pod.json())).count();
    Optional<Integer> reported = Optional.of((int) terminating).filter(_ -> reportsTerminating);
    O updated = owners.type().view(status.update(reported, failure).json());
    if (!updated.equals(owner)) {
      client.updateStatus(updated);
    }
    Optional<Duration> delay = status.nextAvailability().map(time -> Duration.between(now, time));
    if (failure.isPresent()) {
      delay.ifPresent(limit -> retryLimit.retryWithin(key, limit));
      throw failure.get();
    }
    return delay.<Result>map(Result.Again::new).orElseGet(Result.Done::new);
  }

  private static boolean isTerminating(Pod pod) {
    return pod.isBeingDeleted() && !Pods.hasEnded(pod);
  }

  /// Creates missing pods, or deletes those that are too many.
  ///
  /// @return the first failure
  private Optional<SpiException> scale(O owner, List<Pod> active, TypedClient client)
      throws InterruptedException {
    ReplicaSetSpec spec = ReplicaSet.of(owner.json()).spec();
    int missing = spec.replicas().orElse(0) - active.size();
    int maxChanges = Math.max(BURST, active.size() / BURST_PART_OF_SET);
    PodControl pods = new PodControl(client, owner);
    if (missing > 0) {
      Pod pod = PodControl.podOf(spec.template(), owner);
      return ConcurrentCalls.slowStart(Math.min(missing, maxChanges), _ -> pods.create(pod))
          .failure();
    }
    if (missing < 0) {
      List<Pod> surplus =
          new DeletionOrder(relatedPods(owner), clock.instant())
              .first(Math.min(-missing, maxChanges), active);
      return ConcurrentCalls.forEach(surplus, pods::delete).failure();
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
