package io.binnacle.controllers.nodelifecycle;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Nodes;
import io.binnacle.controllers.pod.PodsByNode;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Writes what the controller has found out about single nodes: conditions, taints, labels, Events
/// and the readiness of their pods. Thread-safe across nodes.
final class NodeUpdates {
  private final NodeLifecycleSettings settings;
  private final Heartbeats heartbeats;
  private final ZoneEvictions evictions;
  private final PodsByNode pods;
  private final Clock clock;

  /// The nodes that exist, by name, as Events refer to them.
  private final Map<String, ObjectValue> registered = new ConcurrentHashMap<>();

  /// The failed nodes whose pods have not all been marked as not ready yet.
  private final Set<String> withReadyPods = ConcurrentHashMap.newKeySet();

  NodeUpdates(
      NodeLifecycleSettings settings,
      Heartbeats heartbeats,
      ZoneEvictions evictions,
      PodsByNode pods,
      Clock clock) {
    this.settings = settings;
    this.heartbeats = heartbeats;
    this.evictions = evictions;
    this.pods = pods;
    this.clock = clock;
  }

  /// Whether [#update] would write something after a pass over all nodes.
  boolean isNeeded(ObjectValue node, Instant now) {
    return !taints(node, now).equals(node.items("spec", "taints"))
        || (heartbeats.isSilent(ObjectMeta.name(node))
            && !UnknownConditions.of(node, now).equals(node));
  }

  private List<Value> taints(ObjectValue node, Instant now) {
    return NodeTaints.of(node, evictions.evictionOf(ObjectMeta.name(node)), now);
  }

  void update(ObjectValue node, ControllerClient client) throws SpiException, InterruptedException {
    register(node, client);
    ObjectValue current =
        heartbeats.isSilent(ObjectMeta.name(node)) ? withUnknownConditions(node, client) : node;
    updateTaintsAndLabels(current, client);
    if (withReadyPods.contains(ObjectMeta.name(node))) {
      if (!Nodes.isReady(current)) {
        new PodReadiness(client, clock).markNotReady(pods.on(ObjectMeta.name(node)));
      }
      withReadyPods.remove(ObjectMeta.name(node));
    }
  }

  /// Records an Event for a new node, but not for nodes that are old when this server becomes the
  /// leader.
  private void register(ObjectValue node, ControllerClient client) {
    String name = ObjectMeta.name(node);
    ObjectValue reference = Nodes.reference(node);
    boolean isNew = !reference.equals(registered.put(name, reference));
    Instant oldest = clock.instant().minus(settings.nodeStartupGracePeriod());
    if (isNew && ObjectMeta.created(node).filter(oldest::isBefore).isPresent()) {
      record(client, reference, "RegisteredNode", "Registered Node " + name + " in Controller");
    }
  }

  /// Records an Event for a node that no longer exists.
  void forget(String name, ControllerClient client) {
    withReadyPods.remove(name);
    ObjectValue reference = registered.remove(name);
    if (reference != null) {
      record(client, reference, "RemovingNode", "Removing Node " + name + " from Controller");
    }
  }

  private static void record(
      ControllerClient client, ObjectValue reference, String reason, String what) {
    client.recordEvent(
        reference,
        EventType.NORMAL,
        reason,
        "Node " + ObjectMeta.name(reference) + " event: " + what);
  }

  private ObjectValue withUnknownConditions(ObjectValue node, ControllerClient client)
      throws SpiException {
    ObjectValue unknown = UnknownConditions.of(node, clock.instant());
    if (unknown.equals(node)) {
      return node;
    }
    if (Nodes.isReady(node)) {
      withReadyPods.add(ObjectMeta.name(node));
    }
    ObjectValue updated = client.update(Nodes.RESOURCE, "status", unknown);
    if (Nodes.isReady(node)) {
      client.recordEvent(
          Nodes.reference(node),
          EventType.NORMAL,
          "NodeNotReady",
          "Node " + ObjectMeta.name(node) + " status is now: NodeNotReady");
    }
    return updated;
  }

  private void updateTaintsAndLabels(ObjectValue node, ControllerClient client)
      throws SpiException {
    List<Value> taints = taints(node, clock.instant());
    ObjectValue labels = NodeLabels.missing(node);
    ObjectValue change = ObjectValue.empty();
    if (!taints.equals(node.items("spec", "taints"))) {
      // The patch replaces the whole list, so it must fail if the node has been changed meanwhile.
      change =
          change
              .withAt(new ListValue(taints), "spec", "taints")
              .withAt(
                  Value.of(node.text("metadata", "resourceVersion").orElse("")),
                  "metadata",
                  "resourceVersion");
    }
    if (!labels.isEmpty()) {
      change = change.withAt(labels, "metadata", "labels");
    }
    if (!change.isEmpty()) {
      var _ = client.patch(Nodes.RESOURCE, ObjectMeta.key(node), "", Patch.merge(change));
    }
  }
}
