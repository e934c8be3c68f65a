package io.binnacle.controllers.deployment;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.meta.ApiFailures;
import io.binnacle.controllers.meta.ControllerRefManager;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Rolls out the pod templates of Deployments by ReplicaSets.
public final class DeploymentController implements Controller {
  static final GroupVersionResource RESOURCE =
      new GroupVersionResource("apps", "v1", "deployments");
  static final GroupVersionKind KIND = new GroupVersionKind("apps", "v1", "Deployment");

  private final Informer deployments;
  private final Informer replicaSets;
  private final ControllerRefManager refManager;
  private final ControllerRefManager podRefManager;
  private final Clock clock;

  public DeploymentController(PluginContext context) {
    this.deployments = context.informer(RESOURCE);
    this.replicaSets = context.informer(ReplicaSets.RESOURCE);
    this.refManager = new ControllerRefManager(RESOURCE, KIND, ReplicaSets.RESOURCE, replicaSets);
    this.podRefManager =
        new ControllerRefManager(
            ReplicaSets.RESOURCE, ReplicaSets.KIND, Pods.RESOURCE, context.informer(Pods.RESOURCE));
    this.clock = context.clock();
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        ChangeTrigger.of(Trigger.self(RESOURCE)),
        refManager.trigger(deployments, DeploymentController::selectorOf),
        new ChangeTrigger(Pods.RESOURCE, this::affectedByPod));
  }

  private static LabelSelector selectorOf(ObjectValue deployment) {
    return LabelSelector.of(deployment.object("spec", "selector"));
  }

  /// Returns the Deployment of an ended pod if its strategy is `Recreate`: it waits for the end of
  /// all old pods before it creates new ones.
  private List<ObjectKey> affectedByPod(Optional<ObjectValue> before, Optional<ObjectValue> after) {
    if (before.isEmpty() || after.filter(pod -> !Pods.hasEnded(pod)).isPresent()) {
      return List.of();
    }
    String namespace = ObjectMeta.namespace(before.get());
    return OwnerReference.controllerOf(before.get())
        .filter(owner -> owner.kind().kind().equals(ReplicaSets.KIND.kind()))
        .flatMap(owner -> replicaSets.get(new ObjectKey(namespace, owner.name())))
        .flatMap(OwnerReference::controllerOf)
        .flatMap(owner -> deployments.get(new ObjectKey(namespace, owner.name())))
        .filter(deployment -> !new DeploymentSpec(deployment).isRollingUpdate())
        .map(deployment -> List.of(ObjectMeta.key(deployment)))
        .orElse(List.of());
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client)
      throws SpiException, InterruptedException {
    Optional<ObjectValue> found = deployments.get(key);
    if (found.isEmpty()) {
      return new Result.Done();
    }
    ObjectValue deployment =
        found
            .get()
            .with("apiVersion", Value.of(KIND.apiVersion()))
            .with("kind", Value.of(KIND.kind()));
    Instant now = clock.instant();
    try {
      ReplicaSets owned =
          ReplicaSets.of(deployment, refManager.claim(deployment, selectorOf(deployment), client));
      Optional<Instant> next =
          new Rollout(deployment, owned, podRefManager::controlledBy, client, now).advance();
      return next.<Result>map(time -> again(Duration.between(now, time)))
          .orElseGet(Result.Done::new);
    } catch (ControllerClient.ApiFailure e) {
      if (ApiFailures.isNamespaceTerminating(e)) {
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
