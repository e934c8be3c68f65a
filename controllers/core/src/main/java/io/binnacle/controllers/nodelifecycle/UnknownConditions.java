package io.binnacle.controllers.nodelifecycle;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The conditions of a node that sends no heartbeats.
final class UnknownConditions {
  private static final String UNKNOWN = "Unknown";

  /// `NetworkUnavailable` is not among them: it does not come from the kubelet.
  private static final List<String> TYPES =
      List.of("Ready", "MemoryPressure", "DiskPressure", "PIDPressure");

  private UnknownConditions() {}

  /// Returns the node with unknown conditions; the same as before if `Ready` is unknown already.
  static ObjectValue of(ObjectValue node, Instant now) {
    if (statusOf(Conditions.find(node, "Ready")).equals(UNKNOWN)) {
      return node;
    }
    List<Value> conditions = new ArrayList<>();
    for (Value item : node.items("status", "conditions")) {
      conditions.add(
          item instanceof ObjectValue condition
                  && TYPES.contains(condition.text("type").orElse(""))
                  && !statusOf(Optional.of(condition)).equals(UNKNOWN)
              ? stopped(condition, now)
              : item);
    }
    for (String type : TYPES) {
      if (Conditions.find(node, type).isEmpty()) {
        conditions.add(neverPosted(type, node, now));
      }
    }
    return node.withAt(new ListValue(conditions), "status", "conditions");
  }

  private static String statusOf(Optional<ObjectValue> condition) {
    return condition.flatMap(object -> object.text("status")).orElse("");
  }

  private static ObjectValue stopped(ObjectValue condition, Instant now) {
    return condition
        .with("status", Value.of(UNKNOWN))
        .with("lastTransitionTime", Value.of(Timestamps.seconds(now)))
        .with("reason", Value.of("NodeStatusUnknown"))
        .with("message", Value.of("Kubelet stopped posting node status."));
  }

  private static ObjectValue neverPosted(String type, ObjectValue node, Instant now) {
    ObjectValue.Builder condition = ObjectValue.builder().put("type", type).put("status", UNKNOWN);
    node.at("metadata", "creationTimestamp")
        .ifPresent(created -> condition.put("lastHeartbeatTime", created));
    return condition
        .put("lastTransitionTime", Timestamps.seconds(now))
        .put("reason", "NodeStatusNeverUpdated")
        .put("message", "Kubelet never posted node status.")
        .build();
  }
}
