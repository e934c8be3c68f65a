package io.binnacle.controllers.endpoints;

import static io.binnacle.controllers.common.ExpectedFailure.NAMESPACE_TERMINATING;

import io.binnacle.controllers.common.BatchPeriod;
import io.binnacle.controllers.common.ControllerStartup;
import io.binnacle.controllers.common.QueueingController;
import io.binnacle.controllers.common.service.EndpointSubsets;
import io.binnacle.controllers.common.service.ServicePods;
import io.binnacle.controllers.common.service.TriggerTimes;
import io.binnacle.spi.Default;
import io.binnacle.spi.MemoryAccounting;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.EndpointSubset;
import io.binnacle.views.core.v1.Endpoints;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.Service;
import io.binnacle.views.meta.v1.DeleteOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Maintains the Endpoints of Services that select pods. Endpoints are the predecessor of
/// EndpointSlices.
public final class EndpointsController extends QueueingController {
  private static final String MANAGED_BY = "endpoints.kubernetes.io/managed-by";
  private static final String MANAGER = "endpoint-controller";
  private static final String OVER_CAPACITY = "endpoints.kubernetes.io/over-capacity";

  /// Marks Endpoints that are a lock, and need no Service.
  private static final String LEADER_ELECTION = "control-plane.alpha.kubernetes.io/leader";

  /// The key for deleting Endpoints whose Service was deleted while no controller ran. No Service
  /// has it.
  private static final ObjectKey LEFTOVERS = new ObjectKey("", "leftovers");

  private final BatchPeriod batches;
  private final ControllerStartup startup = new ControllerStartup();
  private final TypedInformer<Service> services;
  private final TypedInformer<Endpoints> endpoints;
  private final ServicePods servicePods;
  private final MemoryAccounting memory;
  private final TriggerTimes triggerTimes = new TriggerTimes();

  /// The Services that were deleted before the first reconciliation. On a follower that may be days
  /// ago, and a user may have created Endpoints with the same name since.
  private final Set<ObjectKey> deletedDuringStartup = ConcurrentHashMap.newKeySet();

  /// The settings, named like the flags of kube-controller-manager.
  ///
  /// @param endpointUpdatesBatchPeriod how long to delay Pod changes in order to batch them
  public record Settings(@Default("0s") Duration endpointUpdatesBatchPeriod) {}

  public EndpointsController(Settings settings, PluginContext context) {
    this.memory = context.memory();
    this.batches = new BatchPeriod(settings.endpointUpdatesBatchPeriod(), context.clock(), queue);
    this.services = TypedInformer.of(context, Service.TYPE);
    this.endpoints = TypedInformer.of(context, Endpoints.TYPE);
    this.servicePods = new ServicePods(TypedInformer.of(context, Pod.TYPE), services);
  }

  @Override
  protected List<ObjectKey> initialKeys() {
    return List.of(LEFTOVERS);
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.onChange(Service.TYPE, this::serviceChanged),
        startup.skip(
            Triggers.onChange(
                Pod.TYPE, (before, after) -> batches.delay(servicePods.affectedBy(before, after)))),
        Triggers.onChange(Endpoints.TYPE, this::affectedBy));
  }

  private List<ObjectKey> serviceChanged(Optional<Service> before, Optional<Service> after) {
    ObjectKey key = after.or(() -> before).orElseThrow().key();
    if (after.isEmpty() && !startup.isOver()) {
      deletedDuringStartup.add(key);
    } else {
      deletedDuringStartup.remove(key);
    }
    return List.of(key);
  }

  /// Returns the key of deleted Endpoints whose Service exists, so that they are created again. New
  /// Endpoints are left alone: backup tools restore them before their Service.
  private List<ObjectKey> affectedBy(Optional<Endpoints> before, Optional<Endpoints> after) {
    return after.isEmpty()
        ? before.map(Endpoints::key).filter(key -> services.get(key).isPresent()).stream().toList()
        : List.of();
  }

  /// Keeps the Endpoints of users, which a restart or `--manifests` must not lose.
  private void handleLeftovers(TypedClient client) {
    for (Endpoints existing : endpoints.list()) {
      if (services.get(existing.key()).isPresent()) {
        continue;
      }
      if (isOwn(existing)) {
        queue.add(existing.key());
      } else if (existing.annotation(LEADER_ELECTION).isEmpty()) {
        client.recordEvent(
            existing,
            EventType.WARNING,
            "ServiceNotFound",
            "Kubernetes deletes Endpoints without a Service when kube-controller-manager starts."
                + " To keep them there, create a Service with the same name and no selector.");
      }
    }
  }

  private static boolean isOwn(Endpoints existing) {
    return existing.label(MANAGED_BY).equals(Optional.of(MANAGER));
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    startup.end();
    if (key.equals(LEFTOVERS)) {
      handleLeftovers(client);
      return new Result.Done();
    }
    Optional<Service> service = services.get(key);
    Optional<Endpoints> existing = endpoints.get(key);
    if (service.isEmpty()) {
      triggerTimes.forget(key);
      boolean isLeftover = deletedDuringStartup.remove(key);
      if (existing.isPresent() && (!isLeftover || isOwn(existing.get()))) {
        client.delete(Endpoints.TYPE, key, new DeleteOptions());
      }
      return new Result.Done();
    }
    if (!ServicePods.selectsPods(service.get())) {
      return new Result.Done();
    }
    List<Pod> pods = servicePods.podsOf(service.get());
    Optional<Instant> triggerTime = triggerTimes.next(service.get(), pods);
    Endpoints desired = desired(service.get(), pods, existing);
    if (!existing.equals(Optional.of(desired))) {
      write(TriggerTimes.annotate(desired, triggerTime), existing.isEmpty(), client);
    }
    return new Result.Done();
  }

  /// Returns the Endpoints as they should be; equal to the existing ones if nothing has changed.
  private Endpoints desired(Service service, List<Pod> pods, Optional<Endpoints> existing) {
    List<EndpointSubset> allSubsets = ServiceSubsets.of(service, pods, memory);
    List<EndpointSubset> subsets = AddressLimit.limit(allSubsets);
    Endpoints updated =
        existing
            .orElseGet(
                () -> new Endpoints().withName(service.name()).withNamespace(service.namespace()))
            .withMetadata(metadata -> metadata.withLabels(labels(service)));
    List<EndpointSubset> current = updated.subsets();
    // Another controller may have sorted them differently.
    if (!current.equals(subsets) && !EndpointSubsets.pack(current, memory).equals(subsets)) {
      updated = updated.withSubsets(subsets);
    }
    return AddressLimit.isExceeded(allSubsets)
        ? updated.withAnnotation(OVER_CAPACITY, "truncated")
        : updated.withoutAnnotation(OVER_CAPACITY);
  }

  private static Map<String, String> labels(Service service) {
    return ServicePods.labelHeadless(service.labels(), service).with(MANAGED_BY, MANAGER);
  }

  private static void write(Endpoints desired, boolean isNew, TypedClient client)
      throws SpiException {
    try {
      if (isNew) {
        client.create(desired);
      } else {
        client.update(desired);
      }
    } catch (ApiFailure e) {
      if (isNew && NAMESPACE_TERMINATING.matches(e)) {
        return;
      }
      client.recordEvent(
          desired,
          EventType.WARNING,
          isNew ? "FailedToCreateEndpoint" : "FailedToUpdateEndpoint",
          (isNew ? "Failed to create endpoint for service " : "Failed to update endpoint ")
              + desired.key()
              + ": "
              + e.getMessage());
      throw e;
    }
  }
}
