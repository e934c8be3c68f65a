package io.binnacle.controllers.loadbalancer;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.controllers.common.node.RealNodes;
import io.binnacle.spi.Default;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.LoadBalancerIngress;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Service;
import io.binnacle.views.meta.v1.ObjectMeta;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/// Gives each Service of the type LoadBalancer an address of a pool, as a cloud does. Services with
/// a `loadBalancerClass`, or with an address from outside the pool, belong to other controllers.
public final class LoadBalancerController implements TypedController {

  private static final String FINALIZER = "service.kubernetes.io/load-balancer-cleanup";
  private static final String EXCLUDED_NODE =
      "node.kubernetes.io/exclude-from-external-load-balancers";

  private static final Indexer<Service> ADDRESSES =
      new Indexer<>(Service.TYPE, LoadBalancerController::indexValues);

  /// The index value of Services that wait for an address.
  private static final String WAITING = "waiting";

  private final AddressPool pool;
  private final TypedInformer<Service> services;
  private final TypedInformer<Node> nodes;
  private final RealNodes realNodes;
  private final TypedInformer.Index<Service> byAddress;
  private final AtomicBoolean hasSeenRealNode = new AtomicBoolean();

  /// The settings of the controller.
  ///
  /// @param addressPool the IP range for load balancer addresses. The default is reserved for
  ///   documentation, so no traffic reaches a real network
  public record Settings(@Default("192.0.2.0/24") String addressPool) {}

  public LoadBalancerController(Settings settings, PluginContext context) throws SpiException {
    this.pool = AddressPool.parse(settings.addressPool());
    this.services = TypedInformer.of(context, Service.TYPE);
    this.nodes = TypedInformer.of(context, Node.TYPE);
    this.realNodes = new RealNodes(nodes);
    this.byAddress = services.index(ADDRESSES);
  }

  private static List<String> addresses(Service service) {
    return service.status().loadBalancer().ingress().stream()
        .map(LoadBalancerIngress::ip)
        .filter(ip -> !ip.isEmpty())
        .toList();
  }

  private static List<String> indexValues(Service service) {
    List<String> addresses = addresses(service);
    return addresses.isEmpty() && wantsAddress(service) ? List.of(WAITING) : addresses;
  }

  private static boolean hasBalancerType(Service service) {
    return service.spec().type().equals("LoadBalancer");
  }

  private static boolean wantsAddress(Service service) {
    return hasBalancerType(service)
        && service.spec().loadBalancerClass().isEmpty()
        && !service.isBeingDeleted();
  }

  private static boolean mustBeReleased(Service service) {
    return service.hasFinalizer(FINALIZER)
        && service.spec().loadBalancerClass().isEmpty()
        && (service.isBeingDeleted() || !hasBalancerType(service));
  }

  /// One worker, so that no address is given to two Services.
  @Override
  public int workers() {
    return 1;
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        Triggers.onChange(Service.TYPE, this::affectedBy),
        Triggers.onChange(Node.TYPE, (_, after) -> affectedByNode(after)));
  }

  /// Returns the Services whose owners must be warned when the first real node joins.
  private Collection<ObjectKey> affectedByNode(Optional<Node> node) {
    if (node.filter(RealNodes::isReal).isEmpty() || hasSeenRealNode.getAndSet(true)) {
      return List.of();
    }
    return services.list().stream()
        .filter(LoadBalancerController::wantsAddress)
        .map(Service::key)
        .toList();
  }

  /// Returns the changed Service and, if it has released an address, the Services that wait for
  /// one.
  private Collection<ObjectKey> affectedBy(Optional<Service> before, Optional<Service> after) {
    List<ObjectKey> affected = new ArrayList<>();
    after
        .filter(service -> wantsAddress(service) || mustBeReleased(service))
        .map(Service::key)
        .ifPresent(affected::add);
    List<String> released =
        new ArrayList<>(before.map(LoadBalancerController::addresses).orElse(List.of()));
    after
        .map(LoadBalancerController::addresses)
        .map(HashTables::setOf)
        .ifPresent(released::removeAll);
    if (!released.isEmpty()) {
      byAddress.get(WAITING).stream().map(Service::key).forEach(affected::add);
    }
    return affected;
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    Optional<Service> stored = services.get(key);
    if (stored.isEmpty()) {
      return new Result.Done();
    }
    Service service = stored.get();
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
      patch(service.withoutFinalizer(FINALIZER), List.of(), client);
      client.recordEvent(service, EventType.NORMAL, "DeletedLoadBalancer", "Deleted load balancer");
      return new Result.Done();
    }
    boolean isComplete = service.hasFinalizer(FINALIZER) && !addresses(service).isEmpty();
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

  private boolean hasForeignAddress(Service service) {
    return service
        .status()
        .loadBalancer()
        .ingress()
        .anyMatch(ingress -> ingress.ip().isEmpty() || !pool.contains(ingress.ip()));
  }

  private Result ensure(Service service, TypedClient client) throws SpiException {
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
    if (nodes.list().stream().noneMatch(LoadBalancerController::isIncluded)) {
      client.recordEvent(
          service,
          EventType.WARNING,
          "UnAvailableLoadBalancer",
          "There are no available nodes for LoadBalancer");
    }
    patch(service.withFinalizer(FINALIZER), List.of(address.get()), client);
    client.recordEvent(service, EventType.NORMAL, "EnsuredLoadBalancer", "Ensured load balancer");
    return new Result.Done();
  }

  private static boolean isIncluded(Node node) {
    return !node.isBeingDeleted() && !node.labels().containsKey(EXCLUDED_NODE);
  }

  /// Returns the address that the Service requests, or else the first one that is free.
  private Optional<String> chooseAddress(Service service) {
    Optional<String> requested =
        Optional.of(service.spec().loadBalancerIP()).filter(address -> !address.isEmpty());
    if (requested.isPresent()) {
      return requested.filter(pool::contains).filter(this::isFree);
    }
    return service.spec().ipFamilies().contains("IPv4")
        ? pool.firstFree(this::isFree)
        : Optional.empty();
  }

  private boolean isFree(String address) {
    return byAddress.get(address).isEmpty();
  }

  /// Writes the finalizers and addresses of a Service through its subresource `status`, since the
  /// controller is not authorized to change the Service itself.
  private static void patch(Service service, List<String> addresses, TypedClient client)
      throws SpiException {
    List<Value> ingress =
        addresses.stream().<Value>map(ip -> new LoadBalancerIngress().withIp(ip).json()).toList();
    var preconditions =
        new ObjectMeta()
            .withUid(service.uid())
            .withResourceVersion(service.metadata().resourceVersion());
    // Setters would omit the empty lists that clear these fields.
    ObjectValue change =
        ObjectValue.of("metadata", preconditions.json())
            .withAt(service.metadata().finalizers().json(), "metadata", "finalizers")
            .withAt(new ListValue(ingress), "status", "loadBalancer", "ingress");
    client.patch(service, "status", Patch.merge(change));
  }
}
