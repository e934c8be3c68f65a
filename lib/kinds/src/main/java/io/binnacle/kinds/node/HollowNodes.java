package io.binnacle.kinds.node;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Node;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The annotations and names that tell simulated Nodes from real ones.
public final class HollowNodes {
  /// `true` on a Node whose kubelet is simulated.
  public static final String HOLLOW_ANNOTATION = "binnacle.io/hollow";

  /// `true` on a Node that has been simulated, for the node affinity of simulated volumes.
  public static final String HOLLOW_LABEL = "binnacle.io/hollow";

  /// On a hollow node that no longer runs pods, because a real node has joined.
  public static final String RETIRED_TAINT = "binnacle.io/real-nodes-joined";

  /// `true` on a Node that was loaded from the dump of another cluster.
  public static final String EXPORTED_ANNOTATION = "binnacle.io/exported";

  /// The default IPv4 range for the pods on Nodes without a `podCIDR`.
  public static final String IPV4_POD_CIDR = "10.128.0.0/9";

  /// The default IPv6 range for those pods, in a cluster with IPv6 Services.
  public static final String IPV6_POD_CIDR = "fd00:10:128::/64";

  private static final Pattern NUMBERED_NAME = Pattern.compile("hollow-(0|[1-9]\\d{0,8})");

  /// A kubelet's field manager is the name of its program.
  private static final Pattern KUBELET_MANAGER = Pattern.compile("kubelet|k3s");

  private HollowNodes() {}

  public static boolean isHollow(ObjectValue node) {
    return node.hasTextAt("true", "metadata", "annotations", HOLLOW_ANNOTATION);
  }

  /// Whether a Node is hollow and reports the version of the servers, and not one that a user or a
  /// dump has set.
  public static boolean followsServers(ObjectValue node) {
    String kubelet = node.text("status", "nodeInfo", "kubeletVersion").orElse("");
    return isHollow(node)
        && node.hasTextAt(runtimeOf(kubelet), "status", "nodeInfo", "containerRuntimeVersion");
  }

  /// Returns the container runtime that a hollow node reports with its own kubelet version.
  public static String runtimeOf(String kubeletVersion) {
    return "hollow://" + kubeletVersion.replaceFirst("^v", "");
  }

  public static boolean isExported(ObjectValue node) {
    return node.hasTextAt("true", "metadata", "annotations", EXPORTED_ANNOTATION);
  }

  public static boolean isRetired(Node node) {
    return node.spec().taints().anyMatch(taint -> taint.key().equals(RETIRED_TAINT));
  }

  /// Whether a Node is hollow, or simulates a failure.
  public static boolean hasHollowAnnotation(Node node) {
    return node.annotation(HOLLOW_ANNOTATION).isPresent();
  }

  /// Whether a kubelet with a container runtime has written a Node in this cluster. The status
  /// alone is no proof: tests create Nodes by hand, often from a copy of a real one.
  public static boolean hasRealKubelet(Node node) {
    String runtime = node.status().nodeInfo().containerRuntimeVersion();
    return runtime.contains("://")
        && !runtime.startsWith("hollow://")
        && !isExported(node.json())
        && node.metadata()
            .managedFields()
            .anyMatch(entry -> KUBELET_MANAGER.matcher(entry.manager()).lookingAt());
  }

  /// Returns the name of one of the Nodes that `--nodes` creates.
  public static String name(int index) {
    return "hollow-" + index;
  }

  /// The inverse of [#name]; empty for any other name.
  public static Optional<Integer> index(String name) {
    Matcher matcher = NUMBERED_NAME.matcher(name);
    return matcher.matches() ? Optional.of(Integer.parseInt(matcher.group(1))) : Optional.empty();
  }
}
