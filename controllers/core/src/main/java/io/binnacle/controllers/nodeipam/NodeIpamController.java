package io.binnacle.controllers.nodeipam;

import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Nodes;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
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
public final class NodeIpamController implements Controller {
  private static final Logger LOG = LoggerFactory.getLogger(NodeIpamController.class);
  private static final int NOT_FOUND = 404;

  /// The lowest status code of errors that the server has caused.
  private static final int SERVER_ERROR = 500;

  private final Informer nodes;
  private final List<SubnetPool> pools;

  /// The ranges that a node may have received despite a server error. Retries use the same ranges:
  /// otherwise a failing webhook would exhaust the pools.
  private final Map<ObjectKey, Reservation> reservations = new ConcurrentHashMap<>();

  private record Reservation(String nodeUid, List<Subnet> ranges) {}

  public NodeIpamController(NodeIpamSettings settings, PluginContext context) {
    this(settings, context.informer(Nodes.RESOURCE));
  }

  public NodeIpamController(NodeIpamSettings settings, Informer nodes) {
    this.nodes = nodes;
    this.pools = settings.allocateNodeCidrs() ? settings.pools() : List.of();
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return pools.isEmpty()
        ? List.of()
        : List.of(new ChangeTrigger(Nodes.RESOURCE, this::nodeChanged));
  }

  private Collection<ObjectKey> nodeChanged(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    if (after.isEmpty()) {
      before.ifPresent(node -> mark(node, /* isUsed= */ false));
      return List.of();
    }
    if (!before.map(NodeIpamController::ranges).equals(after.map(NodeIpamController::ranges))) {
      mark(after.get(), /* isUsed= */ true);
    }
    return before.isEmpty() && ranges(after.get()).isEmpty()
        ? List.of(ObjectMeta.key(after.get()))
        : List.of();
  }

  private static List<String> ranges(ObjectValue node) {
    return node.texts("spec", "podCIDRs");
  }

  private void mark(ObjectValue node, boolean isUsed) {
    for (String text : ranges(node)) {
      Optional<Subnet> range = Subnet.parse(text);
      boolean isInPool = false;
      for (SubnetPool pool : pools) {
        isInPool |= range.filter(cidr -> pool.mark(cidr, isUsed)).isPresent();
      }
      if (!isInPool && isUsed) {
        LOG.atWarn()
            .addKeyValue("node", ObjectMeta.name(node))
            .addKeyValue("range", text)
            .log(
                "the podCIDR of a node is not in cluster-cidr; delete the node or extend"
                    + " cluster-cidr");
      }
    }
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    Optional<ObjectValue> node =
        nodes
            .get(key)
            .filter(candidate -> ranges(candidate).isEmpty())
            .filter(candidate -> !ObjectMeta.isBeingDeleted(candidate));
    Optional<Reservation> reservation = Optional.ofNullable(reservations.remove(key));
    if (node.isPresent()) {
      String uid = ObjectMeta.uid(node.get());
      Optional<List<Subnet>> reserved =
          reservation.filter(found -> found.nodeUid().equals(uid)).map(Reservation::ranges);
      List<Subnet> ranges = reserved.isPresent() ? reserved.get() : take(node.get(), client);
      assign(node.get(), ranges, reserved.isPresent(), client);
    }
    return new Result.Done();
  }

  private List<Subnet> take(ObjectValue node, ControllerClient client) throws SpiException {
    List<Subnet> taken = new ArrayList<>();
    for (SubnetPool pool : pools) {
      Optional<Subnet> range = pool.take();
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

  private void giveBack(List<Subnet> ranges) {
    for (int i = 0; i < ranges.size(); i++) {
      pools.get(i).mark(ranges.get(i), /* isUsed= */ false);
    }
  }

  private void assign(
      ObjectValue node, List<Subnet> ranges, boolean wasReserved, ControllerClient client)
      throws SpiException {
    List<Value> texts = FieldValues.listOf(ranges.stream().map(Subnet::toString).toList());
    ObjectValue spec =
        ObjectValue.builder()
            .put("podCIDR", texts.getFirst())
            .put("podCIDRs", new ListValue(texts))
            .build();
    try {
      var _ =
          client.patch(
              Nodes.RESOURCE, ObjectMeta.key(node), "", Patch.merge(ObjectValue.of("spec", spec)));
    } catch (ApiFailure refusal) {
      if (!wasReserved && refusal.status().code() < SERVER_ERROR) {
        giveBack(ranges);
      } else if (refusal.status().code() != NOT_FOUND) {
        reservations.put(ObjectMeta.key(node), new Reservation(ObjectMeta.uid(node), ranges));
      }
      if (refusal.status().code() != NOT_FOUND) {
        record(node, "CIDRAssignmentFailed", client);
        throw refusal;
      }
    }
  }

  private static void record(ObjectValue node, String status, ControllerClient client) {
    client.recordEvent(
        Nodes.reference(node),
        EventType.NORMAL,
        status,
        "Node " + ObjectMeta.name(node) + " status is now: " + status);
  }
}
