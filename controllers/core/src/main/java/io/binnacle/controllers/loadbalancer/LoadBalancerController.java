package io.binnacle.controllers.loadbalancer;

import io.binnacle.controllers.meta.Finalizers;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Nodes;
import io.binnacle.controllers.pod.RealNodes;
import io.binnacle.spi.Default;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/// Gives each Service of the type LoadBalancer an address of a pool, as a cloud does. Services with
/// a `loadBalancerClass`, or with an address from outside the pool, belong to other controllers.
public final class LoadBalancerController implements Controller {
  private static final GroupVersionResource SERVICES = GroupVersionResource.core("services");
  private static final String FINALIZER = "service.kubernetes.io/load-balancer-cleanup";
  private static final String EXCLUDED_NODE =
      "node.kubernetes.io/exclude-from-external-load-balancers";

  private static final Function<ObjectValue, List<String>> ADDRESSES =
      LoadBalancerController::indexValues;

  /// The index value of Services that wait for an address.
  private static final String WAITING = "waiting";

  private final AddressPool pool;
  private final Informer services;
  private final Informer nodes;
  private final RealNodes realNodes;
  private final Informer.Index byAddress;
  private final AtomicBoolean hasSeenRealNode = new AtomicBoolean();

  /// The settings of the controller.
  ///
  /// @param addressPool the IP range for load balancer addresses. The default is reserved for
  ///   documentation, so no traffic reaches a real network
  public record Settings(@Default("192.0.2.0/24") String addressPool) {}

  public LoadBalancerController(Settings settings, PluginContext context) throws SpiException {
    this.pool = AddressPool.parse(settings.addressPool());
    this.services = context.informer(SERVICES);
    this.nodes = context.informer(Nodes.RESOURCE);
    this.realNodes = new RealNodes(nodes);
    this.byAddress = services.index(ADDRESSES);
  }

  private static List<String> addresses(ObjectValue service) {
    return service.objects("status", "loadBalancer", "ingress").stream()
        .flatMap(ingress -> ingress.text("ip").stream())
        .toList();
  }

  private static List<String> indexValues(ObjectValue service) {
    List<String> addresses = addresses(service);
    return addresses.isEmpty() && wantsAddress(service) ? List.of(WAITING) : addresses;
  }

  private static boolean hasBalancerType(ObjectValue service) {
    return service.hasTextAt("LoadBalancer", "spec", "type");
  }

  private static boolean wantsAddress(ObjectValue service) {
    return hasBalancerType(service)
        && service.text("spec", "loadBalancerClass").isEmpty()
        && !ObjectMeta.isBeingDeleted(service);
  }

  private static boolean mustBeReleased(ObjectValue service) {
    return Finalizers.has(service, FINALIZER)
        && service.text("spec", "loadBalancerClass").isEmpty()
        && (ObjectMeta.isBeingDeleted(service) || !hasBalancerType(service));
  }

  /// One worker, so that no address is given to two Services.
  @Override
  public int workers() {
    return 1;
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        new ChangeTrigger(SERVICES, this::affectedBy),
        new ChangeTrigger(Nodes.RESOURCE, (_, after) -> affectedByNode(after)));
  }

  /// Returns the Services whose owners must be warned when the first real node joins.
  private Collection<ObjectKey> affectedByNode(Optional<ObjectValue> node) {
    if (node.filter(RealNodes::isReal).isEmpty() || hasSeenRealNode.getAndSet(true)) {
      return List.of();
    }
    return services.list("").stream()
        .filter(LoadBalancerController::wantsAddress)
        .map(ObjectMeta::key)
        .toList();
  }

  /// Returns the changed Service and, if it has released an address, the Services that wait for
  /// one.
  private Collection<ObjectKey> affectedBy(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    List<ObjectKey> affected = new ArrayList<>();
    after
        .filter(service -> wantsAddress(service) || mustBeReleased(service))
        .map(ObjectMeta::key)
        .ifPresent(affected::add);
    List<String> released =
        new ArrayList<>(before.map(LoadBalancerController::addresses).orElse(List.of()));
    after.map(LoadBalancerController::addresses).ifPresent(released::removeAll);
    if (!released.isEmpty()) {
      byAddress.get(WAITING).stream().map(ObjectMeta::key).forEach(affected::add);
    }
    return affected;
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    Optional<ObjectValue> stored = services.get(key);
    if (stored.isEmpty()) {
      return new Result.Done();
    }
    ObjectValue service =
        stored.get().with("apiVersion", Value.of("v1")).with("kind", Value.of("Service"));
    if (hasForeignAddress(service)) {
      // Removing the finalizer would leak the load balancer of a cloud provider.
      if (mustBeReleased(service)) {
        client.recordEvent(
            service,
            EventType.WARNING,
            "UnknownLoadBalancer",
            ("The load balancer's address is not in %s, so another controller must delete it. If"
                    + " there is none, remove the finalizer %s.")
                .formatted(pool.range(), FINALIZER));
      }
      return new Result.Done();
    }
    if (mustBeReleased(service)) {
      client.recordEvent(
          service, EventType.NORMAL, "DeletingLoadBalancer", "Deleting load balancer");
      patch(Finalizers.without(service, FINALIZER), List.of(), client);
      client.recordEvent(service, EventType.NORMAL, "DeletedLoadBalancer", "Deleted load balancer");
      return new Result.Done();
    }
    boolean isComplete = Finalizers.has(service, FINALIZER) && !addresses(service).isEmpty();
    if (wantsAddress(service) && isComplete && realNodes.any().isPresent()) {
      client.recordEvent(
          service,
          EventType.WARNING,
          "SimulatedLoadBalancer",
          ("The address %s is simulated: no load balancer forwards its traffic to the cluster's"
                  + " real nodes. Start the server with --real-nodes to disable simulated"
                  + " addresses.")
              .formatted(addresses(service).getFirst()));
    }
    return wantsAddress(service) && !isComplete ? ensure(service, client) : new Result.Done();
  }

  private boolean hasForeignAddress(ObjectValue service) {
    return service.objects("status", "loadBalancer", "ingress").stream()
        .anyMatch(ingress -> ingress.text("ip").filter(pool::contains).isEmpty());
  }

  private Result ensure(ObjectValue service, ControllerClient client) throws SpiException {
    client.recordEvent(service, EventType.NORMAL, "EnsuringLoadBalancer", "Ensuring load balancer");
    List<String> current = addresses(service);
    Optional<String> address =
        current.isEmpty() ? chooseAddress(service) : Optional.of(current.getFirst());
    if (address.isEmpty()) {
      // It is reconciled again when another Service releases its address.
      String reason = "no suitable address is free in " + pool.range();
      client.recordEvent(
          service,
          EventType.WARNING,
          "SyncLoadBalancerFailed",
          "Error syncing load balancer: failed to ensure load balancer: " + reason);
      return new Result.GiveUp(reason);
    }
    if (nodes.list("").stream().noneMatch(LoadBalancerController::isIncluded)) {
      client.recordEvent(
          service,
          EventType.WARNING,
          "UnAvailableLoadBalancer",
          "There are no available nodes for LoadBalancer");
    }
    patch(Finalizers.with(service, FINALIZER), List.of(address.get()), client);
    client.recordEvent(service, EventType.NORMAL, "EnsuredLoadBalancer", "Ensured load balancer");
    return new Result.Done();
  }

  private static boolean isIncluded(ObjectValue node) {
    return !ObjectMeta.isBeingDeleted(node) && !ObjectMeta.labels(node).has(EXCLUDED_NODE);
  }

  /// Returns the address that the Service requests, or else the first one that is free.
  private Optional<String> chooseAddress(ObjectValue service) {
    Optional<String> requested =
        service.text("spec", "loadBalancerIP").filter(address -> !address.isEmpty());
    if (requested.isPresent()) {
      return requested.filter(pool::contains).filter(this::isFree);
    }
    return service.texts("spec", "ipFamilies").contains("IPv4")
        ? pool.firstFree(this::isFree)
        : Optional.empty();
  }

  private boolean isFree(String address) {
    return byAddress.get(address).isEmpty();
  }

  /// Writes the finalizers and addresses of a Service through its subresource `status`, since the
  /// controller is not authorized to change the Service itself.
  private static void patch(ObjectValue service, List<String> addresses, ControllerClient client)
      throws SpiException {
    List<Value> ingress =
        addresses.stream().<Value>map(ip -> ObjectValue.of("ip", Value.of(ip))).toList();
    ObjectValue change =
        ObjectValue.builder()
            .put(
                "metadata",
                ObjectValue.builder()
                    .put("uid", ObjectMeta.uid(service))
                    .put("resourceVersion", service.text("metadata", "resourceVersion").orElse(""))
                    .put("finalizers", new ListValue(service.items("metadata", "finalizers")))
                    .build())
            .put(
                "status",
                ObjectValue.of("loadBalancer", ObjectValue.of("ingress", new ListValue(ingress))))
            .build();
    var _ = client.patch(SERVICES, ObjectMeta.key(service), "status", Patch.merge(change));
  }
}
