package io.binnacle.controllers.nodeipam;

import static io.binnacle.controllers.common.ExpectedFailure.NOT_FOUND;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.controllers.common.node.Nodes;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Node;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives each node a range of addresses for its pods.
///
/// It learns the ranges in use from the nodes: it receives all existing nodes before it reconciles
/// the first.
public final class NodeIpamController implements TypedController {
  private static final Logger LOG = LoggerFactory.getLogger(NodeIpamController.class);

  /// The lowest status code of errors that the server has caused.
  private static final int SERVER_ERROR = 500;

  private final TypedInformer<Node> nodes;
  private final List<SubnetPool> pools;

  /// The ranges that a node may have received despite a server error. Retries use the same ranges:
  /// otherwise a failing webhook would exhaust the pools.
  private final Map<ObjectKey, Reservation> reservations = new ConcurrentHashMap<>();

  /// The node that was last seen with each range. An informer that lists again reports deletions
  /// last, when another server may have given the range to a new node.
  private final Map<String, String> nodesByRange = new ConcurrentHashMap<>();

  private record Reservation(String nodeUid, List<Cidr> ranges) {}

  public NodeIpamController(NodeIpamSettings settings, PluginContext context) {
    this(settings, TypedInformer.of(context, Node.TYPE));
  }

  public NodeIpamController(NodeIpamSettings settings, TypedInformer<Node> nodes) {
    this.nodes = nodes;
    this.pools = settings.allocateNodeCidrs() ? settings.pools() : List.of();
  }

  @Override
  public List<Trigger> triggers() {
    return pools.isEmpty() ? List.of() : List.of(Triggers.onChange(Node.TYPE, this::nodeChanged));
  }

  private Collection<ObjectKey> nodeChanged(Optional<Node> before, Optional<Node> after) {
    if (after.isEmpty()) {
      before.ifPresent(node -> mark(node, /* isUsed= */ false));
      return List.of();
    }
    if (!before.map(NodeIpamController::ranges).equals(after.map(NodeIpamController::ranges))) {
      mark(after.get(), /* isUsed= */ true);
    }
    return before.isEmpty() && ranges(after.get()).isEmpty()
        ? List.of(after.get().key())
        : List.of();
  }

  private static List<String> ranges(Node node) {
    return node.spec().podCIDRs();
  }

  private void mark(Node node, boolean isUsed) {
    for (String text : ranges(node)) {
      if (isUsed) {
        nodesByRange.put(text, node.name());
      } else if (!nodesByRange.remove(text, node.name()) && nodesByRange.containsKey(text)) {
        continue;
      }
      Optional<Cidr> range = Cidr.parse(text);
      boolean isInPool = false;
      for (SubnetPool pool : pools) {
        isInPool |= range.filter(cidr -> pool.mark(cidr, isUsed)).isPresent();
      }
      if (!isInPool && isUsed) {
        LOG.atWarn()
            .addKeyValue("node", node.name())
            .addKeyValue("range", text)
            .log(
                "the podCIDR of a node is not in cluster-cidr; delete the node or extend"
                    + " cluster-cidr");
      }
    }
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    Optional<Node> node =
        nodes
            .get(key)
            .filter(candidate -> ranges(candidate).isEmpty())
            .filter(candidate -> !candidate.isBeingDeleted());
    Optional<Reservation> reservation = Optional.ofNullable(reservations.remove(key));
    if (node.isPresent()) {
      String uid = node.get().uid();
      Optional<List<Cidr>> reserved =
          reservation.filter(found -> found.nodeUid().equals(uid)).map(Reservation::ranges);
      List<Cidr> ranges = reserved.isPresent() ? reserved.get() : take(node.get(), client);
      assign(node.get(), ranges, reserved.isPresent(), client);
    }
    return new Result.Done();
  }

  private List<Cidr> take(Node node, TypedClient client) throws SpiException {
    List<Cidr> taken = new ArrayList<>();
    for (SubnetPool pool : pools) {
      Optional<Cidr> range = pool.take();
      if (range.isEmpty()) {
        giveBack(taken);
        record(node, "CIDRNotAvailable", client);
        throw new SpiException(
            ErrorKind.EXHAUSTED, "NO_CIDR", "cluster-cidr has no addresses left for another node");
      }
      taken.add(range.get());
    }
    return taken;
  }

  private void giveBack(List<Cidr> ranges) {
    for (int i = 0; i < ranges.size(); i++) {
      pools.get(i).mark(ranges.get(i), /* isUsed= */ false);
    }
  }

  private void assign(Node node, List<Cidr> ranges, boolean wasReserved, TypedClient client)
      throws SpiException {
    List<String> texts = ranges.stream().map(Cidr::toString).toList();
    Node change =
        Node.of(ObjectValue.empty())
            .withSpec(spec -> spec.withPodCIDR(texts.getFirst()).withPodCIDRs(texts));
    try {
      client.patch(node, "", Patch.merge(change.json()));
    } catch (ApiFailure refusal) {
      if (!wasReserved && refusal.status().code() < SERVER_ERROR) {
        giveBack(ranges);
      } else if (!NOT_FOUND.matches(refusal)) {
        reservations.put(node.key(), new Reservation(node.uid(), ranges));
      }
      if (!NOT_FOUND.matches(refusal)) {
        record(node, "CIDRAssignmentFailed", client);
        throw refusal;
      }
    }
  }

  private static void record(Node node, String status, TypedClient client) {
    client.recordEvent(
        Nodes.reference(node),
        EventType.NORMAL,
        status,
        "Node " + node.name() + " status is now: " + status);
  }
}
