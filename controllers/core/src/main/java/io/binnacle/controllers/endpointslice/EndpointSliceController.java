package io.binnacle.controllers.endpointslice;

import io.binnacle.controllers.endpointslice.DesiredEndpoints.Candidate;
import io.binnacle.controllers.meta.BatchPeriod;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.ManagedSlices;
import io.binnacle.controllers.pod.Nodes;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.controllers.pod.PodsByNode;
import io.binnacle.controllers.pod.ServicePods;
import io.binnacle.controllers.pod.TriggerTimes;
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
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Maintains the EndpointSlices of Services that select pods. They contain the addresses, ports and
/// conditions of the pods, by which kube-proxy and others send traffic to them.
public final class EndpointSliceController implements Controller {
  private final int capacity;
  private final BatchPeriod batches;
  private final Informer services;
  private final Informer nodes;
  private final PodsByNode podsByNode;
  private final ManagedSlices slices;
  private final ServicePods servicePods;
  private final TriggerTimes triggerTimes = new TriggerTimes();
  private final TopologyHints topologyHints;

  public EndpointSliceController(EndpointSliceSettings settings, PluginContext context)
      throws SpiException {
    settings.check();
    this.capacity = settings.maxEndpointsPerSlice();
    this.batches = new BatchPeriod(settings.endpointsliceUpdatesBatchPeriod());
    Informer pods = context.informer(Pods.RESOURCE);
    this.services = context.informer(ServicePods.SERVICES);
    this.nodes = context.informer(Nodes.RESOURCE);
    this.podsByNode = new PodsByNode(pods);
    this.slices = new ManagedSlices(NewSlice.MANAGER, context.informer(ManagedSlices.RESOURCE));
    this.servicePods = new ServicePods(pods, services);
    this.topologyHints = new TopologyHints(nodes);
  }

  @Override
  public void setQueue(ReconcileQueue queue) {
    batches.setQueue(queue);
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        ChangeTrigger.of(Trigger.self(ServicePods.SERVICES)),
        new ChangeTrigger(
            Pods.RESOURCE, (before, after) -> batches.delay(servicePods.affectedBy(before, after))),
        ChangeTrigger.of(new Trigger(ManagedSlices.RESOURCE, slices::serviceOf)),
        new ChangeTrigger(Nodes.RESOURCE, this::affectedByNode));
  }

  /// Returns the Services whose endpoints depend on the existence or the zone of a node.
  private Collection<ObjectKey> affectedByNode(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    List<ObjectKey> affected = new ArrayList<>(topologyHints.affectedByNode(before, after));
    boolean isUpdate = before.isPresent() && after.isPresent();
    if (!isUpdate
        || !before.flatMap(ZoneShares::zoneOf).equals(after.flatMap(ZoneShares::zoneOf))) {
      String name = after.or(() -> before).map(ObjectMeta::name).orElse("");
      podsByNode.on(name).forEach(pod -> affected.addAll(servicePods.servicesOf(pod)));
    }
    return affected;
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client)
      throws SpiException, InterruptedException {
    Optional<ObjectValue> found = services.get(key);
    if (found.isEmpty()) {
      triggerTimes.forget(key);
      topologyHints.forget(key);
      return new Result.Done(); // The garbage collector deletes the slices.
    }
    if (!ServicePods.selectsPods(found.get())) {
      return new Result.Done();
    }
    ObjectValue service =
        found.get().with("apiVersion", Value.of("v1")).with("kind", Value.of("Service"));
    List<ObjectValue> pods = servicePods.podsOf(service);
    Optional<Instant> triggerTime = triggerTimes.next(service, pods);
    SliceChanges changes = plan(service, candidates(service, pods, client), client);
    try {
      write(service, changes, triggerTime, client);
    } catch (SpiException e) {
      reportFailure(service, String.valueOf(e.getMessage()), client);
      throw e;
    }
    return new Result.Done();
  }

  private static void reportFailure(ObjectValue service, String message, ControllerClient client) {
    client.recordEvent(
        service,
        EventType.WARNING,
        "FailedToUpdateEndpointSlices",
        "Error updating Endpoint Slices for Service " + ObjectMeta.key(service) + ": " + message);
  }

  /// Returns the pods that can be endpoints. Pods whose node does not exist cannot: they are about
  /// to be deleted. The Service is reconciled again when the node appears.
  private List<Candidate> candidates(
      ObjectValue service, List<ObjectValue> pods, ControllerClient client) {
    boolean isPublishedAlways = service.flag("spec", "publishNotReadyAddresses");
    List<Candidate> candidates = new ArrayList<>();
    for (ObjectValue pod : pods) {
      if (!Candidate.hasAddress(pod)) {
        continue;
      }
      Optional<ObjectValue> node = nodes.get(Nodes.key(Pods.node(pod)));
      if (node.isPresent() || isPublishedAlways) {
        candidates.add(new Candidate(pod, node));
      } else {
        reportFailure(
            service,
            "skipping Pod %s for Service %s: Node %s Not Found"
                .formatted(ObjectMeta.name(pod), ObjectMeta.key(service), Pods.node(pod)),
            client);
      }
    }
    return candidates;
  }

  private SliceChanges plan(
      ObjectValue service, List<Candidate> candidates, ControllerClient client) {
    List<ObjectValue> existing = slices.of(ObjectMeta.key(service));
    List<AddressType> addressTypes = AddressType.of(service);
    SliceChanges changes =
        SliceChanges.deletionOf(
            existing.stream()
                .filter(slice -> addressTypes.stream().noneMatch(type -> type.isTypeOf(slice)))
                .toList());
    for (AddressType type : addressTypes) {
      List<ObjectValue> current = existing.stream().filter(type::isTypeOf).toList();
      DesiredEndpoints desired =
          topologyHints.hint(
              service, type, current, DesiredEndpoints.of(service, candidates, type), client);
      changes = changes.plus(new SlicePlan(service, type, capacity).changes(current, desired));
    }
    return changes;
  }

  private static void write(
      ObjectValue service,
      SliceChanges changes,
      Optional<Instant> triggerTime,
      ControllerClient client)
      throws SpiException, InterruptedException {
    if (!ObjectMeta.isBeingDeleted(service)) {
      ManagedSlices.create(annotated(changes.created(), triggerTime), client);
    }
    ManagedSlices.update(annotated(changes.updated(), triggerTime), client);
    ManagedSlices.delete(changes.deleted(), client);
  }

  private static List<ObjectValue> annotated(
      List<ObjectValue> slices, Optional<Instant> triggerTime) {
    return slices.stream().map(slice -> TriggerTimes.annotate(slice, triggerTime)).toList();
  }
}
