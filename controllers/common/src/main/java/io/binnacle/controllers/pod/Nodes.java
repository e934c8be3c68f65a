package io.binnacle.controllers.pod;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Reads the state of nodes.
public final class Nodes {
  public static final GroupVersionResource RESOURCE = GroupVersionResource.core("nodes");

  private Nodes() {}

  public static ObjectKey key(String name) {
    return new ObjectKey("", name);
  }

  /// Returns the status of the condition `Ready`: `True`, `False` or `Unknown`; empty if the node
  /// has never had one.
  public static Optional<String> readiness(ObjectValue node) {
    return Conditions.find(node, "Ready").flatMap(ready -> ready.text("status"));
  }

  public static boolean isReady(ObjectValue node) {
    return Conditions.isTrue(node, "Ready");
  }

  /// Returns a node with only the fields that Events about it need.
  public static ObjectValue reference(ObjectValue node) {
    return ObjectValue.builder()
        .put("apiVersion", "v1")
        .put("kind", "Node")
        .put(
            "metadata",
            ObjectValue.builder()
                .put("name", ObjectMeta.name(node))
                .put("uid", ObjectMeta.uid(node))
                .build())
        .build();
  }
}
