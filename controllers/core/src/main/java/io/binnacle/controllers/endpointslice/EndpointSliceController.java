package io.binnacle.controllers.endpointslice;

import io.binnacle.controllers.common.BatchPeriod;
import io.binnacle.controllers.common.ControllerStartup;
import io.binnacle.controllers.common.QueueingController;
import io.binnacle.controllers.common.node.Nodes;
import io.binnacle.controllers.common.pod.PodsByNode;
import io.binnacle.controllers.common.service.ManagedSlices;
import io.binnacle.controllers.common.service.ServicePods;
import io.binnacle.controllers.common.service.SliceChanges;
import io.binnacle.controllers.common.service.TriggerTimes;
import io.binnacle.controllers.endpointslice.DesiredEndpoints.Candidate;
import io.binnacle.spi.MemoryAccounting;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.Service;
import io.binnacle.views.discovery.v1.EndpointSlice;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Maintains the EndpointSlices of Services that select pods. They contain the addresses, ports and
/// conditions of the pods, by which kube-proxy and others send traffic to them.
public final class EndpointSliceController extends QueueingController {
  private final int capacity;
  private final BatchPeriod batches;
  private final ControllerStartup startup = new ControllerStartup();
  private final TypedInformer<Service> services;
  private final TypedInformer<Node> nodes;
  private final PodsByNode podsByNode;
  private final ManagedSlices slices;
  private final ServicePods servicePods;
  private final TriggerTimes triggerTimes = new TriggerTimes();
  private final TopologyHints topologyHints;
  private final MemoryAccounting memory;

  public EndpointSliceController(EndpointSliceSettings settings, PluginContext context)
      throws SpiException {
    settings.check();
    this.memory = context.memory();
    this.capacity = settings.maxEndpointsPerSlice();
    this.batches =
        new BatchPeriod(settings.endpointsliceUpdatesBatchPeriod(), context.clock(), queue);
    TypedInformer<Pod> pods = TypedInformer.of(context, Pod.TYPE);
    this.services = TypedInformer.of(context, Service.TYPE);
    this.nodes = TypedInformer.of(context, Node.TYPE);
    this.podsByNode = new PodsByNode(pods);
    this.slices =
        new ManagedSlices(NewSlice.MANAGER, TypedInformer.of(context, EndpointSlice.TYPE));
    this.servicePods = new ServicePods(pods, services);
    this.topologyHints = new TopologyHints(nodes);
  }

  /// As in kube-controller-manager.
  @Override
  public Duration firstRetryDelay() {
    return Duration.ofSeconds(1);
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.self(Service.TYPE),
        startup.skip(
            Triggers.onChange(
                Pod.TYPE, (before, after) -> batches.delay(servicePods.affectedBy(before, after)))),
        batches.delayUpdates(Triggers.of(EndpointSlice.TYPE, slices::serviceOf)),
        Triggers.onChange(Node.TYPE, this::affectedByNode));
  }

  /// Returns the Services whose hints depend on a node, or whose pods wait for it. As in
  /// Kubernetes, endpoints follow a deletion or a new zone of their node only when their Service is
  /// reconciled for another reason.
  private Collection<ObjectKey> affectedByNode(Optional<Node> before, Optional<Node> after) {
    List<ObjectKey> affected = new ArrayList<>(topologyHints.affectedByNode(before, after));
    if (before.isEmpty() && after.isPresent() && startup.isOver()) {
      podsByNode
          .on(after.get().name())
          .forEach(pod -> affected.addAll(servicePods.servicesOf(pod)));
    }
    return affected;
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client)
      throws SpiException, InterruptedException {
    startup.end();
    Optional<Service> found = services.get(key);
    if (found.isEmpty()) {
      triggerTimes.forget(key);
      topologyHints.forget(key);
      return new Result.Done(); // The garbage collector deletes the slices.
    }
    if (!ServicePods.selectsPods(found.get())) {
      return new Result.Done();
    }
    Service service = found.get();
    List<Pod> pods = servicePods.podsOf(service);
    Optional<Instant> triggerTime = triggerTimes.next(service, pods);
    SliceChanges changes = plan(service, candidates(service, pods, client), client);
    try {
      changes
          .map(slice -> TriggerTimes.annotate(slice, triggerTime))
          .write(service.isBeingDeleted(), client);
    } catch (SpiException e) {
      reportFailure(service, String.valueOf(e.getMessage()), client);
      throw e;
    }
    return new Result.Done();
  }

  private static void reportFailure(Service service, String message, TypedClient client) {
    client.recordEvent(
        service,
        EventType.WARNING,
        "FailedToUpdateEndpointSlices",
        "Error updating Endpoint Slices for Service " + service.key() + ": " + message);
  }

  /// Returns the pods that can be endpoints. Pods whose node does not exist cannot: they are about
  /// to be deleted. The Service is reconciled again when the node appears.
  private List<Candidate> candidates(Service service, List<Pod> pods, TypedClient client) {
    boolean isPublishedAlways = service.spec().publishNotReadyAddresses();
    List<Candidate> candidates = new ArrayList<>();
    for (Pod pod : pods) {
      if (!Candidate.hasAddress(pod)) {
        continue;
      }
      Optional<Node> node = nodes.get(Nodes.key(pod.spec().nodeName()));
      if (node.isPresent() || isPublishedAlways) {
        candidates.add(new Candidate(pod, node));
      } else {
        reportFailure(
            service,
            "skipping Pod %s for Service %s: Node %s Not Found"
                .formatted(pod.name(), service.key(), pod.spec().nodeName()),
            client);
      }
    }
    return candidates;
  }

  private SliceChanges plan(Service service, List<Candidate> candidates, TypedClient client) {
    List<EndpointSlice> existing = slices.of(service.key());
    List<AddressType> addressTypes = AddressType.of(service);
    SliceChanges changes =
        SliceChanges.deletionOf(
            existing.stream()
                .filter(slice -> addressTypes.stream().noneMatch(type -> type.isTypeOf(slice)))
                .toList());
    for (AddressType type : addressTypes) {
      List<EndpointSlice> current = existing.stream().filter(type::isTypeOf).toList();
      DesiredEndpoints desired =
          topologyHints.hint(
              service,
              type,
              current,
              DesiredEndpoints.of(service, candidates, type, memory),
              client);
      changes = changes.plus(new SlicePlan(service, type, capacity).changes(current, desired));
    }
    return changes;
  }
}
