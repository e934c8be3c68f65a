package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.hollownode.https.RequestHandler;
import io.binnacle.controllers.hollownode.kubelet.HollowKubelet;
import io.binnacle.controllers.hollownode.kubelet.KubeletAccess;
import io.binnacle.controllers.hollownode.kubelet.Processes;
import io.binnacle.controllers.hollownode.reference.Reference;
import io.binnacle.controllers.hollownode.reference.ReferencedObjects;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Nodes;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.controllers.pod.RealNodes;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.spi.BootstrapObjects;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.KubeletHost;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Simulates the kubelets of all hollow nodes: maintains the Nodes, their Leases and the status of
/// their pods.
final class HollowNodesController implements Controller, BootstrapObjects, KubeletHost, Lifecycle {
  private static final GroupVersionResource CONFIG_MAPS = GroupVersionResource.core("configmaps");
  private static final GroupVersionResource SECRETS = GroupVersionResource.core("secrets");

  /// The ConfigMaps and Secrets that containers started with may take a sixteenth of the heap.
  private static final int HEAP_PER_REMEMBERED_BYTE = 16;

  private final HollowNodesSettings settings;
  private final Informer nodes;
  private final RealNodes realNodes;
  private final ExportedNodes exportedNodes;
  private final InformerCluster cluster;
  private final HollowNode hollowNode;
  private final NodeLeases leases;
  private final HollowPods pods;
  private final RequestHandler kubelet;
  private final Clock clock;
  private volatile Optional<KubeletPorts> ports = Optional.empty();
  private volatile Optional<ReconcileQueue> queue = Optional.empty();

  /// @param pools the addresses of pods on nodes without a range of their own
  HollowNodesController(
      HollowNodesSettings settings, List<AddressRange> pools, PluginContext context)
      throws SpiException {
    this.settings = settings;
    this.nodes = context.informer(HollowNode.NODES);
    this.realNodes = new RealNodes(nodes);
    this.exportedNodes = new ExportedNodes(nodes);
    this.clock = context.clock();
    Informer allPods = context.informer(Pods.RESOURCE);
    Informer configMaps = context.informer(CONFIG_MAPS);
    Informer secrets = context.informer(SECRETS);
    ReferencedObjects objects =
        new ReferencedObjects(
            each -> (each.kind() == Reference.Kind.SECRET ? secrets : configMaps).get(each.key()),
            Runtime.getRuntime().maxMemory() / HEAP_PER_REMEMBERED_BYTE);
    Processes processes =
        new Processes(
            settings.runCommands(), objects, pod -> queue.ifPresent(keys -> keys.add(pod)));
    this.cluster = new InformerCluster(nodes, allPods, processes);
    this.hollowNode = new HollowNode(settings, node -> ports.orElseThrow().of(node));
    this.leases = new NodeLeases(nodes, clock);
    this.pods =
        new HollowPods(
            settings,
            hollowNode,
            cluster,
            allPods,
            new PodAddresses(pools, allPods),
            objects,
            clock);
    this.kubelet =
        new HollowKubelet(cluster, KubeletAccess.of(context, settings.clientCaFile()), clock);
  }

  @Override
  public void start() throws SpiException {
    ports = Optional.of(KubeletPorts.open(settings, kubelet, clock));
  }

  @Override
  public void close() {
    ports.ifPresent(KubeletPorts::close);
  }

  @Override
  public boolean servesKubeletAt(String host, int port) {
    return ports.filter(open -> open.includes(host, port)).isPresent();
  }

  @Override
  public List<ObjectValue> bootstrapObjects() {
    return Stream.concat(
            HollowNodesRole.objects().stream(), Stream.of(HollowNodesFlowSchema.object()))
        .toList();
  }

  @Override
  public ObjectValue reconcile(ObjectValue desired, ObjectValue existing) {
    return HollowNodesRole.upgrade(desired, existing);
  }

  /// Many, since each mostly waits for the store, which commits the changes of several together.
  @Override
  public int workers() {
    return 50;
  }

  @Override
  public void setQueue(ReconcileQueue queue) {
    this.queue = Optional.of(queue);
    ownNodes().forEach(queue::add);
  }

  private List<ObjectKey> ownNodes() {
    return IntStream.range(0, settings.count())
        .mapToObj(HollowNodes::name)
        .map(Nodes::key)
        .toList();
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        new ChangeTrigger(HollowNode.NODES, this::affectedByNode),
        new ChangeTrigger(Pods.RESOURCE, pods::changed),
        waitingPods(CONFIG_MAPS, Reference.Kind.CONFIG_MAP),
        waitingPods(SECRETS, Reference.Kind.SECRET));
  }

  private ChangeTrigger waitingPods(GroupVersionResource resource, Reference.Kind kind) {
    return new ChangeTrigger(
        resource,
        (before, after) ->
            after
                .or(() -> before)
                .map(object -> pods.waitingFor(new Reference(kind, ObjectMeta.key(object))))
                .orElse(List.of()));
  }

  private Collection<ObjectKey> affectedByNode(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    String name = after.or(() -> before).map(ObjectMeta::name).orElse("");
    List<ObjectKey> keys = new ArrayList<>();
    keys.add(new ObjectKey("", name));
    if (becomes(HollowNodes::isHollow, before, after)
        || becomes(NodeRetirement::isRetired, before, after)) {
      keys.add(NodeLeases.key(name));
      cluster.podsOn(name).forEach(pod -> keys.add(ObjectMeta.key(pod)));
    }
    if (!allocatable(before).equals(allocatable(after))) {
      keys.addAll(pods.waitingForRoom(name));
    }
    if (settings.yieldToRealNodes()
        && (becomes(RealNodes::isReal, before, after)
            || becomes(HollowNodes::isExported, before, after))) {
      keys.addAll(ownNodes());
    }
    return keys;
  }

  private static Optional<ObjectValue> allocatable(Optional<ObjectValue> node) {
    return node.flatMap(present -> present.object("status", "allocatable"));
  }

  private static boolean becomes(
      Predicate<ObjectValue> state, Optional<ObjectValue> before, Optional<ObjectValue> after) {
    return after.filter(state).isPresent() && before.filter(state).isEmpty();
  }

  /// A backlog of pods must not make nodes look unreachable.
  @Override
  public boolean isUrgent(ObjectKey key) {
    return NodeLeases.isKey(key);
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client)
      throws SpiException, InterruptedException {
    if (NodeLeases.isKey(key)) {
      return leases.renew(key, client);
    }
    return key.namespace().isEmpty() ? reconcileNode(key, client) : pods.reconcile(key, client);
  }

  private Result reconcileNode(ObjectKey key, ControllerClient client) throws SpiException {
    Optional<ObjectValue> found = nodes.get(key);
    Optional<Integer> index = HollowNodes.index(key.name());
    Optional<String> replacement =
        settings.yieldToRealNodes() && index.isPresent() ? realNodes.any() : Optional.empty();
    boolean yieldsToDump =
        settings.yieldToRealNodes() && index.isPresent() && exportedNodes.exist();
    int count = yieldsToDump ? 0 : settings.count();
    Instant now = clock.instant();
    if (found.isEmpty()) {
      leases.forget(key.name());
      if (index.filter(number -> number < count).isPresent() && replacement.isEmpty()) {
        var _ = client.create(HollowNode.NODES, "", hollowNode.create(index.get(), now));
      }
      return new Result.Done();
    }
    ObjectValue node = found.get();
    if (!HollowNodes.isHollow(node) || ObjectMeta.isBeingDeleted(node)) {
      return new Result.Done();
    }
    boolean isRetired = NodeRetirement.isRetired(node);
    // Deleting a retired node that the user now asks for brings it back as a new one.
    boolean isWantedAgain = isRetired && !settings.yieldToRealNodes();
    // The dump of a Binnacle cluster has numbered nodes, which only `--nodes` removes.
    boolean isKept = settings.yieldToRealNodes() && HollowNodes.isExported(node);
    if (!isKept && index.filter(number -> number >= count || isWantedAgain).isPresent()) {
      client.delete(HollowNode.NODES, key, ObjectValue.empty());
      return new Result.Done();
    }
    if (!isRetired && replacement.isPresent()) {
      NodeRetirement.retire(node, replacement.get(), client);
      return new Result.Done();
    }
    return report(node, now, client);
  }

  private Result report(ObjectValue node, Instant now, ControllerClient client)
      throws SpiException {
    Instant next = HollowNode.nextReport(node);
    boolean isDue = !next.isAfter(now) || hollowNode.isOutdated(node);
    ObjectValue current =
        isDue ? client.update(HollowNode.NODES, "status", hollowNode.report(node, now)) : node;
    return new Result.Again(Duration.between(now, HollowNode.nextReport(current)));
  }
}
