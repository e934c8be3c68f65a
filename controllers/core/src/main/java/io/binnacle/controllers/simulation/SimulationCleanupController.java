package io.binnacle.controllers.simulation;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.controllers.common.manifest.Manifests;
import io.binnacle.controllers.common.manifest.RoleOwner;
import io.binnacle.controllers.common.node.RealNodes;
import io.binnacle.controllers.common.service.AddressPool;
import io.binnacle.controllers.common.service.LoadBalancers;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.kinds.simulation.SimulatedAddresses;
import io.binnacle.kinds.simulation.SimulatedVolumes;
import io.binnacle.kinds.volume.StorageClasses;
import io.binnacle.spi.Default;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.ResourceType;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.Service;
import io.binnacle.views.networking.v1.Ingress;
import io.binnacle.views.storage.v1.StorageClass;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Withdraws simulated addresses and the simulated default StorageClass from a cluster that has a
/// real node or no hollow ones. It deletes no object, and the class is the default again once there
/// are only hollow nodes.
///
/// Few objects are affected, and only once, so one reconciliation handles all of them.
public final class SimulationCleanupController implements TypedController, RoleOwner {
  private static final ObjectKey ALL = new ObjectKey("", "simulations");
  private static final String REASON = "SimulationEnded";
  private static final String ADDRESS_REMOVED =
      "Removed the simulated address, which is only for clusters with hollow nodes and no real"
          + " ones.";

  /// Tells a class that this controller has unmarked from one that a user has.
  private static final String WAS_DEFAULT = "binnacle.io/default-with-hollow-nodes";

  private final Settings settings;
  private final Cidr pool;
  private final TypedInformer<Node> nodes;
  private final RealNodes realNodes;
  private final Matches<Service> services;
  private final Matches<Service> servicesAsCloud;
  private final Matches<Ingress> ingresses;
  private final Matches<StorageClass> defaultClasses;
  private final Matches<StorageClass> unmarkedClasses;
  private final Matches<PersistentVolume> unconfinedVolumes;

  /// The settings of the controller.
  ///
  /// @param waitForRealNode whether simulations stay until a real node joins; true on a server that
  ///   simulates nodes, addresses or a StorageClass
  /// @param onlyHollowNodes whether the server runs hollow nodes and is not set up for real ones
  /// @param addressPool the range of load balancer addresses; defaults to that of
  ///   `service-lb-controller`
  public record Settings(
      @Default("false") boolean waitForRealNode,
      @Default("false") boolean onlyHollowNodes,
      @Default(SimulatedAddresses.DEFAULT_POOL) String addressPool) {}

  /// The objects of a type that meet a condition.
  private static final class Matches<T extends ResourceObject<T>> {
    private static final String MATCH = "match";

    private final TypedInformer.Index<T> index;
    private final Trigger trigger;

    Matches(PluginContext context, ResourceType<T> type, Predicate<T> condition) {
      index =
          TypedInformer.of(context, type)
              .index(
                  new Indexer<>(type, each -> condition.test(each) ? List.of(MATCH) : List.of()));
      trigger = Triggers.onChange(type, (_, after) -> keysIf(after.filter(condition).isPresent()));
    }

    List<T> list() {
      return index.get(MATCH);
    }
  }

  public SimulationCleanupController(Settings settings, PluginContext context) throws SpiException {
    this.settings = settings;
    this.pool = AddressPool.parseRange(settings.addressPool());
    this.nodes = TypedInformer.of(context, Node.TYPE);
    this.realNodes = new RealNodes(nodes);
    this.services = new Matches<>(context, Service.TYPE, SimulatedAddresses::isSimulated);
    this.servicesAsCloud =
        new Matches<>(
            context, Service.TYPE, service -> SimulatedAddresses.isSimulatedAsCloud(service, pool));
    this.ingresses = new Matches<>(context, Ingress.TYPE, SimulatedAddresses::isSimulated);
    this.defaultClasses = new Matches<>(context, StorageClass.TYPE, StorageClasses::isDefault);
    this.unmarkedClasses =
        new Matches<>(context, StorageClass.TYPE, each -> each.annotation(WAS_DEFAULT).isPresent());
    this.unconfinedVolumes =
        new Matches<>(
            context,
            PersistentVolume.TYPE,
            each -> SimulatedVolumes.isMountable(each) && !each.spec().nodeAffinity().isPresent());
  }

  @Override
  public List<ObjectValue> bootstrapObjects() {
    return Manifests.load(SimulationCleanupController.class, "roles.yaml", Map.of());
  }

  @Override
  public int workers() {
    return 1;
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        services.trigger,
        servicesAsCloud.trigger,
        ingresses.trigger,
        Triggers.onChange(StorageClass.TYPE, (_, _) -> List.of(ALL)),
        unconfinedVolumes.trigger,
        Triggers.onChange(
            Node.TYPE,
            (before, after) -> keysIf(!before.map(NodeKind::of).equals(after.map(NodeKind::of)))));
  }

  /// What the decisions read from a Node.
  private record NodeKind(boolean isReal, boolean isHollow, boolean isRetired, boolean isInCloud) {
    static NodeKind of(Node node) {
      boolean isHollow = HollowNodes.hasHollowAnnotation(node);
      return new NodeKind(
          HollowNodes.hasRealKubelet(node),
          isHollow,
          HollowNodes.isRetired(node),
          !isHollow && !node.spec().providerID().isEmpty());
    }
  }

  private static List<ObjectKey> keysIf(boolean isAffected) {
    return isAffected ? List.of(ALL) : List.of();
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    if (!settings.waitForRealNode() || realNodes.any().isPresent()) {
      unmarkDefaultClasses(client);
      removeAddresses(client);
    } else if (isOnlyHollow()) {
      restoreDefaultClasses(client);
    }
    releaseServicesAsCloud(client);
    confineVolumes(client);
    return new Result.Done();
  }

  private void unmarkDefaultClasses(TypedClient client) throws SpiException {
    for (StorageClass storageClass : defaultClasses.list()) {
      if (!storageClass.provisioner().equals(SimulatedVolumes.PROVISIONER)) {
        continue;
      }
      client.update(
          StorageClasses.withoutDefaultMark(storageClass).withAnnotation(WAS_DEFAULT, "true"));
      client.recordEvent(
          storageClass,
          EventType.WARNING,
          REASON,
          "This StorageClass is no longer the default, because its volumes store no data and are"
              + " only for hollow nodes.");
    }
  }

  /// A default that the user has chosen meanwhile takes precedence.
  private void restoreDefaultClasses(TypedClient client) throws SpiException {
    boolean hasDefault = !defaultClasses.list().isEmpty();
    for (StorageClass storageClass : unmarkedClasses.list()) {
      if (!hasDefault || StorageClasses.isDefault(storageClass)) {
        client.update(StorageClasses.withDefaultMark(storageClass).withoutAnnotation(WAS_DEFAULT));
      }
    }
  }

  private void removeAddresses(TypedClient client) throws SpiException {
    for (Service service : services.list()) {
      LoadBalancers.patch(service, List.of(), client);
      client.recordEvent(service, EventType.WARNING, REASON, ADDRESS_REMOVED);
    }
    for (Ingress ingress : ingresses.list()) {
      client.updateStatus(
          ingress.withStatus(
              status -> status.withLoadBalancer(balancer -> balancer.withIngress(List.of()))));
      client.recordEvent(ingress, EventType.WARNING, REASON, ADDRESS_REMOVED);
    }
  }

  /// Migrates the Services that have a finalizer from the simulation, which nothing else would
  /// remove. In a cloud, the finalizer may be the cloud's, whose controller replaces the address.
  private void releaseServicesAsCloud(TypedClient client) throws SpiException {
    List<Service> affected = servicesAsCloud.list();
    if (affected.isEmpty() || nodeKinds().anyMatch(NodeKind::isInCloud)) {
      return;
    }
    boolean isSimulated = SimulatedAddresses.isSimulatedPool(settings.addressPool());
    for (Service service : affected) {
      if (isSimulated || service.hasFinalizer(LoadBalancers.FINALIZER)) {
        LoadBalancers.patch(
            service.withoutFinalizer(LoadBalancers.FINALIZER),
            isSimulated ? List.of() : LoadBalancers.addresses(service),
            client);
      }
    }
  }

  /// Migrates the volumes that any node may mount, unless a node could have written data to one.
  private void confineVolumes(TypedClient client) throws SpiException {
    List<PersistentVolume> affected = unconfinedVolumes.list();
    if (affected.isEmpty()
        || nodes.list().isEmpty()
        || !isOnlyHollow()
        || !nodeKinds().allMatch(NodeKind::isHollow)) {
      return;
    }
    for (PersistentVolume volume : affected) {
      client.update(
          volume.withSpec(
              spec -> spec.withNodeAffinity(SimulatedVolumes.hollowNodeAffinity(List.of()))));
    }
  }

  /// A retired hollow node is the trace of a real one, whose Node may have been deleted.
  private boolean isOnlyHollow() {
    return settings.onlyHollowNodes()
        && nodeKinds().noneMatch(node -> node.isReal() || node.isRetired());
  }

  private Stream<NodeKind> nodeKinds() {
    return nodes.list().stream().map(NodeKind::of);
  }
}
