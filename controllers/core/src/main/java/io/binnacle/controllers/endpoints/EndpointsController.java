package io.binnacle.controllers.endpoints;

import io.binnacle.controllers.meta.ApiFailures;
import io.binnacle.controllers.meta.BatchPeriod;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.EndpointSubsets;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.controllers.pod.ServicePods;
import io.binnacle.controllers.pod.TriggerTimes;
import io.binnacle.spi.Default;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Maintains the Endpoints of Services that select pods. Endpoints are the predecessor of
/// EndpointSlices.
public final class EndpointsController implements Controller {
  private static final GroupVersionResource ENDPOINTS = GroupVersionResource.core("endpoints");
  private static final String MANAGED_BY = "endpoints.kubernetes.io/managed-by";
  private static final String MANAGER = "endpoint-controller";
  private static final String OVER_CAPACITY = "endpoints.kubernetes.io/over-capacity";

  /// The key for deleting Endpoints whose Service was deleted while no controller ran. No Service
  /// has it.
  private static final ObjectKey LEFTOVERS = new ObjectKey("", "leftovers");

  private final BatchPeriod batches;
  private final Informer services;
  private final Informer endpoints;
  private final ServicePods servicePods;
  private final TriggerTimes triggerTimes = new TriggerTimes();
  private volatile Optional<ReconcileQueue> queue = Optional.empty();

  /// The settings, named like the flags of kube-controller-manager.
  ///
  /// @param endpointUpdatesBatchPeriod how long to delay Pod changes in order to batch them
  public record Settings(@Default("0s") Duration endpointUpdatesBatchPeriod) {}

  public EndpointsController(Settings settings, PluginContext context) {
    this.batches = new BatchPeriod(settings.endpointUpdatesBatchPeriod());
    this.services = context.informer(ServicePods.SERVICES);
    this.endpoints = context.informer(ENDPOINTS);
    this.servicePods = new ServicePods(context.informer(Pods.RESOURCE), services);
  }

  /// Few, so that on a busy server one write covers the changes of several pods. Upstream gets that
  /// effect from its limit of 20 requests a second.
  @Override
  public int workers() {
    return 2;
  }

  @Override
  public void setQueue(ReconcileQueue keys) {
    queue = Optional.of(keys);
    batches.setQueue(keys);
    keys.add(LEFTOVERS);
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        ChangeTrigger.of(Trigger.self(ServicePods.SERVICES)),
        new ChangeTrigger(
            Pods.RESOURCE, (before, after) -> batches.delay(servicePods.affectedBy(before, after))),
        new ChangeTrigger(ENDPOINTS, this::affectedBy));
  }

  /// Returns the key of deleted Endpoints whose Service exists, so that they are created again. New
  /// Endpoints are left alone: backup tools restore them before their Service.
  private List<ObjectKey> affectedBy(Optional<ObjectValue> before, Optional<ObjectValue> after) {
    return after.isEmpty()
        ? before.map(ObjectMeta::key).filter(key -> services.get(key).isPresent()).stream().toList()
        : List.of();
  }

  private void queueLeftovers() {
    endpoints.list("").stream()
        .filter(EndpointsController::isOwn)
        .map(ObjectMeta::key)
        .filter(key -> services.get(key).isEmpty())
        .forEach(key -> queue.ifPresent(keys -> keys.add(key)));
  }

  private static boolean isOwn(ObjectValue existing) {
    return ObjectMeta.labels(existing).hasTextAt(MANAGER, MANAGED_BY);
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    if (key.equals(LEFTOVERS)) {
      queueLeftovers();
      return new Result.Done();
    }
    Optional<ObjectValue> service = services.get(key);
    Optional<ObjectValue> existing = endpoints.get(key);
    if (service.isEmpty()) {
      triggerTimes.forget(key);
      if (existing.isPresent()) {
        delete(key, client);
      }
      return new Result.Done();
    }
    if (!ServicePods.selectsPods(service.get())) {
      return new Result.Done();
    }
    List<ObjectValue> pods = servicePods.podsOf(service.get());
    Optional<Instant> triggerTime = triggerTimes.next(service.get(), pods);
    ObjectValue desired = desired(service.get(), pods, existing);
    if (!existing.equals(Optional.of(desired))) {
      write(TriggerTimes.annotate(desired, triggerTime), existing.isEmpty(), client);
    }
    return new Result.Done();
  }

  private static void delete(ObjectKey key, ControllerClient client) throws SpiException {
    try {
      client.delete(ENDPOINTS, key, ObjectValue.empty());
    } catch (ApiFailure e) {
      if (!ApiFailures.isNotFound(e)) {
        throw e;
      }
    }
  }

  /// Returns the Endpoints as they should be; equal to the existing ones if nothing has changed.
  private static ObjectValue desired(
      ObjectValue service, List<ObjectValue> pods, Optional<ObjectValue> existing) {
    List<ObjectValue> allSubsets = ServiceSubsets.of(service, pods);
    List<ObjectValue> subsets = AddressLimit.limit(allSubsets);
    ObjectValue updated =
        existing
            .orElseGet(
                () ->
                    ObjectValue.of(
                        "metadata",
                        ObjectValue.builder()
                            .put("name", ObjectMeta.name(service))
                            .put("namespace", ObjectMeta.namespace(service))
                            .build()))
            .withAt(labels(service), "metadata", "labels");
    List<ObjectValue> current = updated.objects("subsets");
    // Another controller may have sorted them differently.
    if (!current.equals(subsets) && !EndpointSubsets.pack(current).equals(subsets)) {
      updated =
          subsets.isEmpty()
              ? updated.without("subsets")
              : updated.with("subsets", new ListValue(List.copyOf(subsets)));
    }
    return AddressLimit.isExceeded(allSubsets)
        ? updated.withAt(Value.of("truncated"), "metadata", "annotations", OVER_CAPACITY)
        : updated.withoutAt("metadata", "annotations", OVER_CAPACITY);
  }

  private static ObjectValue labels(ObjectValue service) {
    return ServicePods.labelHeadless(ObjectMeta.labels(service), service)
        .with(MANAGED_BY, Value.of(MANAGER));
  }

  private static void write(ObjectValue desired, boolean isNew, ControllerClient client)
      throws SpiException {
    try {
      var _ =
          isNew
              ? client.create(ENDPOINTS, ObjectMeta.namespace(desired), desired)
              : client.update(ENDPOINTS, "", desired);
    } catch (ApiFailure e) {
      if (isNew && ApiFailures.isNamespaceTerminating(e)) {
        return;
      }
      client.recordEvent(
          desired.with("apiVersion", Value.of("v1")).with("kind", Value.of("Endpoints")),
          EventType.WARNING,
          isNew ? "FailedToCreateEndpoint" : "FailedToUpdateEndpoint",
          (isNew ? "Failed to create endpoint for service " : "Failed to update endpoint ")
              + ObjectMeta.key(desired)
              + ": "
              + e.getMessage());
      throw e;
    }
  }
}
