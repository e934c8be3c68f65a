package io.binnacle.controllers.nodelifecycle;

import io.binnacle.controllers.common.node.Nodes;
import io.binnacle.controllers.common.pod.PodsByNode;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Taint;
import io.binnacle.views.meta.v1.ObjectMeta;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Writes what the controller has found out about single nodes: conditions, taints, labels, Events
/// and the readiness of their pods. Thread-safe across nodes.
final class NodeUpdates {
  private final Heartbeats heartbeats;
  private final NodeLeasePoller leases;
  private final ZoneEvictions evictions;
  private final PodsByNode pods;
  private final Clock clock;

  /// The nodes that exist, by name, as Events refer to them.
  private final Map<String, Node> registered = new ConcurrentHashMap<>();

  /// The failed nodes whose pods have not all been marked as not ready yet.
  private final Set<String> withReadyPods = ConcurrentHashMap.newKeySet();

  NodeUpdates(
      Heartbeats heartbeats,
      NodeLeasePoller leases,
      ZoneEvictions evictions,
      PodsByNode pods,
      Clock clock) {
    this.heartbeats = heartbeats;
    this.leases = leases;
    this.evictions = evictions;
    this.pods = pods;
    this.clock = clock;
  }

  /// Whether [#update] would write something after a pass over all nodes.
  boolean isNeeded(Node node, Instant now) {
    return !taints(node, now).equals(node.spec().taints())
        || (heartbeats.isSilent(node.name()) && !UnknownConditions.of(node, now).equals(node));
  }

  private List<Taint> taints(Node node, Instant now) {
    return NodeTaints.of(node, evictions.evictionOf(node.name()), now);
  }

  void update(Node node, TypedClient client) throws SpiException, InterruptedException {
    register(node, client);
    Node current = heartbeats.isSilent(node.name()) ? withUnknownConditions(node, client) : node;
    updateTaintsAndLabels(current, client);
    if (withReadyPods.contains(node.name())) {
      if (!Nodes.isReady(current)) {
        new PodReadiness(client, clock).markNotReady(pods.on(node.name()));
      }
      withReadyPods.remove(node.name());
    }
  }

  private void register(Node node, TypedClient client) {
    String name = node.name();
    Node reference = Nodes.reference(node);
    if (!reference.equals(registered.put(name, reference))) {
      record(client, reference, "RegisteredNode", "Registered Node " + name + " in Controller");
    }
  }

  /// Records an Event for a node that no longer exists.
  void forget(String name, TypedClient client) {
    withReadyPods.remove(name);
    Node reference = registered.remove(name);
    if (reference != null) {
      record(client, reference, "RemovingNode", "Removing Node " + name + " from Controller");
    }
  }

  private static void record(TypedClient client, Node reference, String reason, String what) {
    client.recordEvent(
        reference, EventType.NORMAL, reason, "Node " + reference.name() + " event: " + what);
  }

  private Node withUnknownConditions(Node node, TypedClient client) throws SpiException {
    Node unknown = UnknownConditions.of(node, clock.instant());
    if (unknown.equals(node)) {
      return node;
    }
    if (leases.hasUnseenRenewal(node.name(), client)) {
      heartbeats.note(node.name());
      return node;
    }
    if (Nodes.isReady(node)) {
      withReadyPods.add(node.name());
    }
    Node updated = client.updateStatus(unknown);
    if (Nodes.isReady(node)) {
      client.recordEvent(
          Nodes.reference(node),
          EventType.NORMAL,
          "NodeNotReady",
          "Node " + node.name() + " status is now: NodeNotReady");
    }
    return updated;
  }

  private void updateTaintsAndLabels(Node node, TypedClient client) throws SpiException {
    List<Taint> taints = taints(node, clock.instant());
    Map<String, String> labels = NodeLabels.missing(node);
    Node change = Node.of(ObjectValue.empty());
    if (!taints.equals(node.spec().taints())) {
      // The patch replaces the whole list, so it must fail if the node has been changed meanwhile.
      // A setter would omit the empty list that removes the last taint.
      ListValue all = new ListValue(taints.stream().<Value>map(Taint::json).toList());
      change =
          change
              .withJson(json -> json.withAt(all, "spec", "taints"))
              .withMetadata(
                  new ObjectMeta().withResourceVersion(node.metadata().resourceVersion()));
    }
    if (!labels.isEmpty()) {
      change = change.withMetadata(metadata -> metadata.withLabels(labels));
    }
    if (!change.json().isEmpty()) {
      client.patch(node, "", Patch.merge(change.json()));
    }
  }
}
