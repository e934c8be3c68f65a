package io.binnacle.controllers.loadbalancer;

import static io.binnacle.controllers.common.service.LoadBalancers.FINALIZER;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.controllers.common.node.RealNodes;
import io.binnacle.controllers.common.service.AddressPool;
import io.binnacle.controllers.common.service.LoadBalancers;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.kinds.simulation.SimulatedAddresses;
import io.binnacle.spi.Default;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Service;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Gives each Service of the type LoadBalancer an address from a pool. A simulated pool serves only
/// until a real node joins. Services with a `loadBalancerClass`, an address or a cloud's finalizer
/// belong to other controllers. There is nothing to delete, so this one neither adds nor removes
/// the finalizer.
public final class LoadBalancerController implements TypedController {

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

  /// The settings of the controller.
  ///
  /// @param addressPool the IP range for load balancer addresses. The default is reserved for
  ///   documentation, so no traffic reaches a real network. Another range enables the controller,
  ///   also with real nodes, and you must route it
  public record Settings(@Default(SimulatedAddresses.DEFAULT_POOL) String addressPool) {}

  public LoadBalancerController(Settings settings, PluginContext context) throws SpiException {
    this.pool = AddressPool.parse(settings.addressPool());
    this.services = TypedInformer.of(context, Service.TYPE);
    this.nodes = TypedInformer.of(context, Node.TYPE);
    this.realNodes = new RealNodes(nodes);
    this.byAddress = services.index(ADDRESSES);
  }

  private static List<String> indexValues(Service service) {
    return wantsAddress(service) ? List.of(WAITING) : LoadBalancers.addresses(service);
  }

  private static boolean hasBalancerType(Service service) {
    return service.spec().type().equals("LoadBalancer");
  }

  private static boolean wantsAddress(Service service) {
    return hasBalancerType(service)
        && service.spec().loadBalancerClass().isEmpty()
        && service.status().loadBalancer().ingress().isEmpty()
        && !service.hasFinalizer(FINALIZER)
        && !service.isBeingDeleted();
  }

  private static boolean awaitsCloud(Service service) {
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
  public List<Trigger> triggers() {
    return List.of(
        Triggers.onChange(Service.TYPE, this::affectedBy),
        Triggers.onDelete(
            Node.TYPE, node -> HollowNodes.hasRealKubelet(node) ? waiting() : List.of()));
  }

  private List<ObjectKey> waiting() {
    return byAddress.get(WAITING).stream().map(Service::key).toList();
  }

  /// Returns the changed Service and, if it has released an address, the Services that wait for
  /// one.
  private Collection<ObjectKey> affectedBy(Optional<Service> before, Optional<Service> after) {
    List<ObjectKey> affected = new ArrayList<>();
    after
        .filter(service -> wantsAddress(service) || awaitsCloud(service))
        .map(Service::key)
        .ifPresent(affected::add);
    List<String> released = new ArrayList<>(before.map(LoadBalancers::addresses).orElse(List.of()));
    after.map(LoadBalancers::addresses).map(HashTables::setOf).ifPresent(released::removeAll);
    if (!released.isEmpty()) {
      affected.addAll(waiting());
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
    if (awaitsCloud(service)) {
      client.recordEvent(
          service,
          EventType.WARNING,
          "UnknownLoadBalancer",
          "Another controller must delete the load balancer. If there is none, remove the finalizer "
              + FINALIZER
              + ".");
    }
    return wantsAddress(service)
            && (!SimulatedAddresses.isSimulatedPool(pool.range()) || realNodes.any().isEmpty())
        ? ensure(service, client)
        : new Result.Done();
  }

  private Result ensure(Service service, TypedClient client) throws SpiException {
    client.recordEvent(service, EventType.NORMAL, "EnsuringLoadBalancer", "Ensuring load balancer");
    Optional<String> address = chooseAddress(service);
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
    LoadBalancers.patch(service, List.of(address.get()), client);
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
}
