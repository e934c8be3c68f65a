package io.binnacle.controllers.common.node;

import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.meta.v1.Condition;
import io.binnacle.views.meta.v1.ObjectMeta;
import java.util.Optional;

/// Reads the state of nodes.
public final class Nodes {
  private Nodes() {}

  public static ObjectKey key(String name) {
    return new ObjectKey("", name);
  }

  /// Returns the status of the condition `Ready`: `True`, `False` or `Unknown`; empty if the node
  /// has never had one.
  public static Optional<String> readiness(Node node) {
    return Conditions.find(node, "Ready").map(Condition::status);
  }

  public static boolean isReady(Node node) {
    return Conditions.isTrue(node, "Ready");
  }

  /// Returns a node with only the fields that Events about it need.
  public static Node reference(Node node) {
    return new Node().withMetadata(new ObjectMeta().withName(node.name()).withUid(node.uid()));
  }
}
