package io.binnacle.controllers.deployment;

import static io.binnacle.controllers.common.ExpectedFailure.NAMESPACE_TERMINATING;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.common.ReconcileLimiter.Turn;
import io.binnacle.controllers.common.workload.ControllerRefManager;
import io.binnacle.controllers.common.workload.WorkloadController;
import io.binnacle.kinds.meta.Selectors;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.apps.v1.Deployment;
import io.binnacle.views.apps.v1.ReplicaSet;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Rolls out the pod templates of Deployments by ReplicaSets.
public final class DeploymentController extends WorkloadController {
  private final TypedInformer<Deployment> deployments;
  private final TypedInformer<ReplicaSet> replicaSets;
  private final ControllerRefManager<Deployment, ReplicaSet> refManager;
  private final ControllerRefManager<ReplicaSet, Pod> podRefManager;
  private final KubernetesFeatures features;

  public DeploymentController(PluginContext context) {
    super(context.clock());
    this.deployments = TypedInformer.of(context, Deployment.TYPE);
    this.replicaSets = TypedInformer.of(context, ReplicaSet.TYPE);
    this.refManager = new ControllerRefManager<>(deployments, replicaSets);
    this.podRefManager =
        new ControllerRefManager<>(replicaSets, TypedInformer.of(context, Pod.TYPE));
    this.features = context.kubernetesFeatures();
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.self(Deployment.TYPE),
        ofOwned(refManager.trigger(DeploymentController::selectorOf)),
        Triggers.onChange(Pod.TYPE, this::affectedByPod));
  }

  private static LabelSelector selectorOf(Deployment deployment) {
    return Selectors.of(deployment.spec().selector());
  }

  /// Returns a Deployment with the strategy `Recreate` whose last pod is gone. As in Kubernetes, it
  /// learns of other ended pods only from `terminatingReplicas`, and waits longer without that
  /// field.
  private List<ObjectKey> affectedByPod(Optional<Pod> before, Optional<Pod> after) {
    if (before.isEmpty() || after.isPresent()) {
      return List.of();
    }
    String namespace = before.get().namespace();
    return before
        .get()
        .controllerRef()
        .filter(owner -> owner.kind().equals("ReplicaSet"))
        .flatMap(owner -> replicaSets.get(namespace, owner.name()))
        .flatMap(ReplicaSet::controllerRef)
        .flatMap(owner -> deployments.get(namespace, owner.name()))
        .filter(deployment -> !RolloutLimits.of(deployment).isRollingUpdate())
        .filter(this::hasNoPods)
        .map(deployment -> List.of(deployment.key()))
        .orElse(List.of());
  }

  private boolean hasNoPods(Deployment deployment) {
    return refManager.controlledBy(deployment).stream()
        .allMatch(replicaSet -> podRefManager.controlledBy(replicaSet).isEmpty());
  }

  @Override
  protected Result reconcile(ObjectKey key, Turn turn, TypedClient client)
      throws SpiException, InterruptedException {
    Optional<Deployment> found = deployments.get(key);
    if (found.isEmpty()) {
      return new Result.Done();
    }
    Deployment deployment = found.get().withTypeMeta();
    boolean hasNewSpec =
        deployment.status().observedGeneration() < deployment.metadata().generation();
    if (hasNewSpec && !turn.tryTake()) {
      return new Result.Done();
    }
    Instant now = clock.instant();
    try {
      ReplicaSets owned =
          ReplicaSets.of(
              deployment,
              refManager.claim(deployment, selectorOf(deployment), client),
              features.version());
      Optional<Instant> next =
          new Rollout(deployment, owned, podRefManager::controlledBy, client, features, now)
              .advance();
      return next.<Result>map(time -> again(Duration.between(now, time)))
          .orElseGet(Result.Done::new);
    } catch (ApiFailure e) {
      if (NAMESPACE_TERMINATING.matches(e)) {
        return new Result.Done();
      }
      throw e;
    }
  }

  /// Adds a second, since the times in conditions have no fractions.
  private static Result again(Duration delay) {
    return new Result.Again((delay.isNegative() ? Duration.ZERO : delay).plusSeconds(1));
  }
}
