package io.binnacle.authz.node;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.Map;
import java.util.Set;

/// The permissions of every kubelet that do not depend on its pods: the rules of upstream's role
/// `system:node` for resources that [NodeAuthorizer] does not check itself.
final class NodeRules {
  private static final Set<String> READ = Set.of("get", "list", "watch");
  private static final Set<String> CREATE = Set.of("create");
  private static final Set<String> WRITE = Set.of("create", "update", "patch");

  /// The verbs by group and resource.
  private static final Map<String, Set<String>> VERBS =
      Map.ofEntries(
          Map.entry("authentication.k8s.io/tokenreviews", CREATE),
          Map.entry("authorization.k8s.io/subjectaccessreviews", CREATE),
          Map.entry("authorization.k8s.io/localsubjectaccessreviews", CREATE),
          Map.entry("/services", READ),
          Map.entry("/events", WRITE),
          Map.entry("events.k8s.io/events", WRITE),
          Map.entry("/endpoints", Set.of("get")),
          Map.entry(
              "certificates.k8s.io/certificatesigningrequests",
              Set.of("create", "get", "list", "watch")),
          Map.entry("storage.k8s.io/csidrivers", READ),
          Map.entry("node.k8s.io/runtimeclasses", READ));

  private NodeRules() {}

  static boolean allows(ResourceAccess access, KubernetesVersion version) {
    if (access.group().equals("events.k8s.io")
        && !VersionChange.NODES_USE_EVENTS_API.isIn(version)) {
      return false;
    }
    return access.subresource().isEmpty()
        && VERBS
            .getOrDefault(access.group() + "/" + access.resource(), Set.of())
            .contains(access.verb());
  }
}
