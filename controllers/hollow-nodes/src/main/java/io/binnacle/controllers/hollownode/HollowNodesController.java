package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.common.ControllerStartup;
import io.binnacle.controllers.common.QueueingController;
import io.binnacle.controllers.common.ReconcileLimiter;
import io.binnacle.controllers.common.manifest.RoleOwner;
import io.binnacle.controllers.common.node.Nodes;
import io.binnacle.controllers.common.node.RealNodes;
import io.binnacle.controllers.hollownode.https.RequestHandler;
import io.binnacle.controllers.hollownode.kubelet.HollowCluster;
import io.binnacle.controllers.hollownode.kubelet.HollowKubelet;
import io.binnacle.controllers.hollownode.kubelet.KubeletAccess;
import io.binnacle.controllers.hollownode.kubelet.Processes;
import io.binnacle.controllers.hollownode.reference.Reference;
import io.binnacle.controllers.hollownode.reference.ReferencedObjects;
import io.binnacle.kinds.localprocess.LocalProcessObserver;
import io.binnacle.kinds.localprocess.LocalProcesses;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.memory.HeapPlan;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.KubeletHost;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.ResourceType;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.ConfigMap;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.Secret;
import io.binnacle.views.meta.v1.DeleteOptions;
import java.nio.file.Path;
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
final class HollowNodesController extends QueueingController
    implements RoleOwner, KubeletHost, LocalProcessObserver, Lifecycle {

  /// The key for finding the nodes that must be created at startup. No node can have this name.
  private static final ObjectKey MISSING_NODES = new ObjectKey("", "(missing nodes)");

  /// Many, since each mostly waits for the store, which commits the changes of several together.
  private static final int WORKERS = 128;

  /// How many workers may stop pods. That takes three writes and starting a pod one, so new pods
  /// would otherwise wait behind deleted ones, which they do not on real nodes.
  static final int STOPPING_WORKERS = 32;

  /// How many workers may renew Leases, each with a thread for every node of its group. After a
  /// restart or under load all groups are due, and would leave neither workers nor CPU time for
  /// pods.
  private static final int RENEWING_WORKERS = 4;

  private final HollowNodesSettings settings;
  private final TypedInformer<Node> nodes;
  private final RealNodes realNodes;
  private final ExportedNodes exportedNodes;
  private final HollowCluster cluster;
  private final HollowNode hollowNode;
  private final NodeLeases leases;
  private final HollowPods pods;
  private final RequestHandler kubelet;
  private final Path serverKeys;
  private final Clock clock;
  private final ReconcileLimiter stops = new ReconcileLimiter(STOPPING_WORKERS, queue);
  private final ReconcileLimiter renewals = new ReconcileLimiter(RENEWING_WORKERS, queue);
  private final ControllerStartup startup = new ControllerStartup();
  private volatile Optional<KubeletPorts> ports = Optional.empty();

  /// @param pools the addresses of pods on nodes without a range of their own
  HollowNodesController(
      HollowNodesSettings settings, List<AddressRange> pools, PluginContext context)
      throws SpiException {
    this.settings = settings;
    this.nodes = TypedInformer.of(context, Node.TYPE);
    this.realNodes = new RealNodes(nodes);
    this.exportedNodes = new ExportedNodes(nodes);
    this.serverKeys = context.serverKeys();
    this.clock = context.clock();
    TypedInformer<Pod> allPods = TypedInformer.of(context, Pod.TYPE);
    var configMaps = context.informer(ConfigMap.TYPE.resource());
    var secrets = context.informer(Secret.TYPE.resource());
    ReferencedObjects objects =
        new ReferencedObjects(
            each -> (each.kind() == Reference.Kind.SECRET ? secrets : configMaps).get(each.key()),
            HeapPlan.CONTAINER_INPUTS.bytes(),
            context.memory());
    Processes processes = new Processes(settings.runCommands(), objects, queue::add);
    this.cluster = new HollowCluster(nodes, allPods, processes);
    this.hollowNode =
        new HollowNode(
            settings, context.kubernetesFeatures(), node -> ports.orElseThrow().of(node));
    this.leases = new NodeLeases(nodes, clock);
    this.pods =
        new HollowPods(
            settings,
            hollowNode,
            cluster,
            allPods,
            new PodAddresses(pools, allPods),
            objects,
            new InheritedFailures(configMaps, context.objects()),
            clock);
    this.kubelet =
        new HollowKubelet(cluster, KubeletAccess.of(context, settings.clientCaFile()), clock);
  }

  @Override
  public void observe(LocalProcesses processes) {
    cluster.processes().setLocal(processes);
    processes.onChange(workload -> cluster.podsOf(workload).forEach(pod -> queue.add(pod.key())));
  }

  @Override
  public void start() throws SpiException {
    ports = Optional.of(KubeletPorts.open(settings, kubelet, serverKeys, clock));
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
  public int workers() {
    return WORKERS;
  }

  @Override
  protected List<ObjectKey> initialKeys() {
    return List.of(MISSING_NODES);
  }

  /// Existing nodes stay in the backlog of the queue, where new pods overtake them.
  private Result queueMissingNodes() {
    ownNodes().stream().filter(key -> nodes.get(key).isEmpty()).forEach(queue::add);
    return new Result.Done();
  }

  private List<ObjectKey> ownNodes() {
    return IntStream.range(0, settings.count())
        .mapToObj(HollowNodes::name)
        .map(Nodes::key)
        .toList();
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.onChange(Node.TYPE, this::affectedByNode),
        Triggers.onChange(
            Pod.TYPE, (before, after) -> pods.changed(before, after, !startup.isOver())),
        waitingPods(ConfigMap.TYPE, Reference.Kind.CONFIG_MAP),
        waitingPods(Secret.TYPE, Reference.Kind.SECRET));
  }

  private <T extends ResourceObject<T>> Trigger waitingPods(
      ResourceType<T> type, Reference.Kind kind) {
    return Triggers.onChange(
        type,
        (before, after) ->
            after
                .or(() -> before)
                .map(object -> pods.waitingFor(new Reference(kind, object.key())))
                .orElse(List.of()));
  }

  private Collection<ObjectKey> affectedByNode(Optional<Node> before, Optional<Node> after) {
    String name = after.or(() -> before).map(Node::name).orElse("");
    List<ObjectKey> keys = new ArrayList<>();
    keys.add(new ObjectKey("", name));
    boolean becomesHollow = becomes(node -> HollowNodes.isHollow(node.json()), before, after);
    boolean retires = becomes(HollowNodes::isRetired, before, after);
    if (becomesHollow || retires) {
      keys.add(NodeLeases.key(name));
    }
    // At startup, the index of pods may still be empty. Their trigger then queues those that have
    // not settled, and a retired node's reconciliation queues the others.
    if ((becomesHollow || retires) && startup.isOver()) {
      cluster.podsOn(name).forEach(pod -> keys.add(pod.key()));
    }
    if (!allocatable(before).equals(allocatable(after))) {
      keys.addAll(pods.waitingForRoom(name));
    }
    if (settings.yieldToRealNodes()
        && (becomes(HollowNodes::hasRealKubelet, before, after)
            || becomes(node -> HollowNodes.isExported(node.json()), before, after))) {
      keys.addAll(ownNodes());
    }
    return keys;
  }

  private static Optional<ObjectValue> allocatable(Optional<Node> node) {
    return node.map(present -> present.status().allocatable().json());
  }

  private static boolean becomes(
      Predicate<Node> state, Optional<Node> before, Optional<Node> after) {
    return after.filter(state).isPresent() && before.filter(state).isEmpty();
  }

  /// A backlog of pods must not make nodes look unreachable.
  @Override
  public boolean isUrgent(ObjectKey key) {
    return NodeLeases.isKey(key);
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client)
      throws SpiException, InterruptedException {
    startup.end();
    if (key.equals(MISSING_NODES)) {
      return queueMissingNodes();
    }
    if (NodeLeases.isKey(key)) {
      return renewals.reconcile(
          key, turn -> turn.tryTake() ? leases.renew(key, client) : new Result.Done());
    }
    return key.namespace().isEmpty()
        ? reconcileNode(key, client)
        : stops.reconcile(key, turn -> pods.reconcile(key, turn, client));
  }

  private Result reconcileNode(ObjectKey key, TypedClient client) throws SpiException {
    Optional<Node> found = nodes.get(key);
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
        client.create(hollowNode.create(index.get(), now));
      }
      return new Result.Done();
    }
    Node node = found.get();
    if (!HollowNodes.isHollow(node.json()) || node.isBeingDeleted()) {
      return new Result.Done();
    }
    boolean isRetired = HollowNodes.isRetired(node);
    // Deleting a retired node that the user now asks for brings it back as a new one.
    boolean isWantedAgain = isRetired && !settings.yieldToRealNodes();
    // The dump of a Binnacle cluster has numbered nodes, which only `--nodes` removes.
    boolean isKept = settings.yieldToRealNodes() && HollowNodes.isExported(node.json());
    if (!isKept && index.filter(number -> number >= count || isWantedAgain).isPresent()) {
      client.delete(Node.TYPE, key, new DeleteOptions());
      return new Result.Done();
    }
    if (!isRetired && replacement.isPresent()) {
      NodeRetirement.retire(node, replacement.get(), client);
      return new Result.Done();
    }
    if (isRetired) {
      queueRunningPods(node);
    }
    return report(node, now, client);
  }

  private void queueRunningPods(Node node) {
    cluster.podsOn(node.name()).stream()
        .filter(pod -> pod.status().phase().equals(PodPhase.RUNNING))
        .forEach(pod -> queue.add(pod.key()));
  }

  private Result report(Node node, Instant now, TypedClient client) throws SpiException {
    Instant next = HollowNode.nextReport(node);
    boolean isDue = !next.isAfter(now) || hollowNode.isOutdated(node);
    Node current = isDue ? client.updateStatus(hollowNode.report(node, now)) : node;
    return new Result.Again(Duration.between(now, HollowNode.nextReport(current)));
  }
}
