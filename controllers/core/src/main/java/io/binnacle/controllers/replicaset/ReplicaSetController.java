package io.binnacle.controllers.replicaset;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.meta.ConcurrentCalls;
import io.binnacle.controllers.meta.ControllerRefManager;
import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.controllers.meta.RetryLimit;
import io.binnacle.controllers.pod.PodControl;
import io.binnacle.controllers.pod.PodTemplate;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Creates and deletes pods, so that each ReplicaSet or ReplicationController has as many as its
/// `spec.replicas` says.
public final class ReplicaSetController implements Controller {
  /// How many pods one reconciliation may create or delete, as upstream's `BurstReplicas`.
  private static final int BURST = 500;

  /// Each reconciliation reads all pods of the set. A very large set may therefore change this part
  /// of them at once, so that the cost per pod does not grow with its size.
  private static final int BURST_PART_OF_SET = 10;

  private final ReplicaKind kind;
  private final Informer owners;
  private final ControllerRefManager refManager;
  private final Clock clock;
  private final RetryLimit retryLimit = new RetryLimit();

  public static ReplicaSetController ofReplicaSets(PluginContext context) {
    return new ReplicaSetController(ReplicaKind.REPLICA_SET, context);
  }

  public static ReplicaSetController ofReplicationControllers(PluginContext context) {
    return new ReplicaSetController(ReplicaKind.REPLICATION_CONTROLLER, context);
  }

  private ReplicaSetController(ReplicaKind kind, PluginContext context) {
    this.kind = kind;
    this.owners = context.informer(kind.resource());
    this.refManager =
        new ControllerRefManager(
            kind.resource(), kind.kind(), Pods.RESOURCE, context.informer(Pods.RESOURCE));
    this.clock = context.clock();
  }

  @Override
  public void setQueue(ReconcileQueue queue) {
    retryLimit.setQueue(queue);
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        ChangeTrigger.of(Trigger.self(kind.resource())),
        refManager.trigger(owners, kind::selectorOf));
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client)
      throws SpiException, InterruptedException {
    Optional<ObjectValue> stored = owners.get(key);
    if (stored.isEmpty()) {
      return new Result.Done();
    }
    ObjectValue owner = stored.get();
    LabelSelector selector = kind.selectorOf(owner);
    // Pods that have ended or are being deleted keep the owner that they have, or none.
    List<ObjectValue> claimed =
        refManager.claim(
            owner,
            pod ->
                Pods.isActive(pod)
                    ? selector.selects(pod)
                    : OwnerReference.controllerOf(pod).isPresent(),
            client);
    List<ObjectValue> active = claimed.stream().filter(Pods::isActive).toList();
    Optional<SpiException> failure =
        ObjectMeta.isBeingDeleted(owner) ? Optional.empty() : scale(owner, active, client);
    Instant now = clock.instant();
    ReplicaStatus status = new ReplicaStatus(owner, active, now);
    int terminating =
        (int) claimed.stream().filter(pod -> isTerminating(pod) && selector.selects(pod)).count();
    ObjectValue updated = status.update(kind, terminating, failure);
    if (!updated.equals(owner)) {
      var _ = client.update(kind.resource(), "status", updated);
    }
    Optional<Duration> delay = status.nextAvailability().map(time -> Duration.between(now, time));
    if (failure.isPresent()) {
      delay.ifPresent(limit -> retryLimit.retryWithin(key, limit));
      throw failure.get();
    }
    return delay.<Result>map(Result.Again::new).orElseGet(Result.Done::new);
  }

  private static boolean isTerminating(ObjectValue pod) {
    return ObjectMeta.isBeingDeleted(pod) && !Pods.hasEnded(pod);
  }

  /// Creates missing pods, or deletes those that are too many.
  ///
  /// @return the first failure
  private Optional<SpiException> scale(
      ObjectValue owner, List<ObjectValue> active, ControllerClient client)
      throws InterruptedException {
    int missing = FieldValues.number(owner, "spec", "replicas") - active.size();
    int maxChanges = Math.max(BURST, active.size() / BURST_PART_OF_SET);
    PodControl pods = new PodControl(client, withType(owner));
    if (missing > 0) {
      ObjectValue pod =
          PodTemplate.podOf(
              owner.object("spec", "template").orElse(ObjectValue.empty()),
              ObjectMeta.name(owner),
              OwnerReference.controller(kind.kind(), owner));
      return ConcurrentCalls.slowStart(Math.min(missing, maxChanges), _ -> pods.create(pod))
          .failure();
    }
    if (missing < 0) {
      List<ObjectValue> surplus =
          new DeletionOrder(relatedPods(owner), clock.instant())
              .first(Math.min(-missing, maxChanges), active);
      return ConcurrentCalls.forEach(surplus, pods::delete).failure();
    }
    return Optional.empty();
  }

  private ObjectValue withType(ObjectValue owner) {
    return owner
        .with("apiVersion", Value.of(kind.kind().apiVersion()))
        .with("kind", Value.of(kind.kind().kind()));
  }

  /// Returns the pods of all ReplicaSets that belong to the same Deployment. As in Kubernetes, a
  /// ReplicaSet without one has no related pods, so it does not spread its own.
  private List<ObjectValue> relatedPods(ObjectValue owner) {
    Optional<String> deployment = controllerUid(owner);
    return owners.list(ObjectMeta.namespace(owner)).stream()
        .filter(other -> deployment.isPresent() && controllerUid(other).equals(deployment))
        .flatMap(related -> refManager.controlledBy(related).stream())
        .toList();
  }

  private static Optional<String> controllerUid(ObjectValue object) {
    return OwnerReference.controllerOf(object).map(OwnerReference::uid);
  }
}
