package io.binnacle.cluster.upgrade;

import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Checks Kubernetes' version skew policy: a kubelet must not be newer than the API server, nor
/// more than three minor versions older. Pure.
final class KubeletSkew {
  private static final int MAX_MINORS_OLDER = 3;
  private static final int MAX_NAMES = 10;
  private static final Pattern VERSION = Pattern.compile("v?1\\.(\\d{1,4})(?:[.+-].*)?");

  private KubeletSkew() {}

  /// Skips the hollow nodes that follow the servers, and Nodes that report no Kubernetes version.
  static List<PreflightFinding> of(VersionStep step, Iterable<ObjectValue> nodes) {
    Map<Integer, List<String>> byMinor = new TreeMap<>();
    int target = step.to().version().minor();
    for (ObjectValue node : nodes) {
      Matcher version =
          VERSION.matcher(node.text("status", "nodeInfo", "kubeletVersion").orElse(""));
      if (version.matches() && !HollowNodes.followsServers(node)) {
        int minor = Integer.parseInt(version.group(1));
        if (minor > target || minor < target - MAX_MINORS_OLDER) {
          byMinor.computeIfAbsent(minor, _ -> new ArrayList<>()).add(Metadata.name(node));
        }
      }
    }
    List<PreflightFinding> concerns = new ArrayList<>();
    byMinor.forEach(
        (minor, names) -> {
          String problem =
              minor > target
                  ? "newer than Kubernetes " + step.to() + "; downgrade them first"
                  : "more than three minor versions older than Kubernetes "
                      + step.to()
                      + "; upgrade them first";
          concerns.add(
              new PreflightFinding(
                  "kubelet-skew",
                  !step.ignoresKubeletSkew(),
                  "the kubelets of version 1.%d on %s are %s"
                      .formatted(minor, list(names), problem)));
        });
    return concerns;
  }

  private static String list(List<String> names) {
    return names.size() <= MAX_NAMES
        ? String.join(", ", names)
        : String.join(", ", names.subList(0, MAX_NAMES))
            + " and "
            + (names.size() - MAX_NAMES)
            + " more nodes";
  }
}
