package io.binnacle.controllers.pod;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Finds the nodes that a real kubelet has registered, so that simulations can step aside.
/// Thread-safe.
public final class RealNodes {
  private static final String REAL = "real";
  private static final Function<ObjectValue, List<String>> IF_REAL = RealNodes::keyIfReal;

  private final Informer.Index index;

  public RealNodes(Informer nodes) {
    this.index = nodes.index(IF_REAL);
  }

  /// Whether a kubelet with a container runtime has written a Node. The status alone is no proof:
  /// tests create Nodes by hand, often from a copy of a real one.
  public static boolean isReal(ObjectValue node) {
    String runtime = node.text("status", "nodeInfo", "containerRuntimeVersion").orElse("");
    return runtime.contains("://")
        && !runtime.startsWith("hollow://")
        && node.objects("metadata", "managedFields").stream()
            .anyMatch(entry -> entry.text("manager").orElse("").startsWith("kubelet"));
  }

  /// Returns the name of a real node, if the cluster has one.
  public Optional<String> any() {
    return index.get(REAL).stream().findFirst().map(ObjectMeta::name);
  }

  private static List<String> keyIfReal(ObjectValue node) {
    return isReal(node) ? List.of(REAL) : List.of();
  }
}
