package io.binnacle.admission.node;

import static io.binnacle.admission.AdmissionRequests.object;
import static io.binnacle.admission.AdmissionRequests.oldObject;

import io.binnacle.admission.AdmissionRequests;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.NodeConfigSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Restricts a kubelet to its own Node object, and denies changes of taints and labels by which the
/// node could attract pods.
final class NodeObjectRestriction {
  private static final Set<String> KUBELET_LABELS =
      Set.of(
          "kubernetes.io/hostname",
          "topology.kubernetes.io/zone",
          "topology.kubernetes.io/region",
          "failure-domain.beta.kubernetes.io/zone",
          "failure-domain.beta.kubernetes.io/region",
          "beta.kubernetes.io/instance-type",
          "node.kubernetes.io/instance-type",
          "kubernetes.io/os",
          "kubernetes.io/arch",
          "beta.kubernetes.io/os",
          "beta.kubernetes.io/arch");

  private static final List<String> KUBELET_DOMAINS =
      List.of("kubelet.kubernetes.io", "node.kubernetes.io");
  private static final List<String> KUBERNETES_DOMAINS = List.of("kubernetes.io", "k8s.io");
  private static final List<String> RESTRICTED_DOMAINS = List.of("node-restriction.kubernetes.io");

  private NodeObjectRestriction() {}

  static void check(String node, AdmissionRequest request) throws Refusal {
    String name = AdmissionRequests.name(request);
    if (!name.equals(node)) {
      throw Refusal.ofNode(node, "is not allowed to modify node \"" + name + "\"");
    }
    Node object = object(request, Node.TYPE);
    if (request.operation() == Operation.CREATE) {
      checkCreation(node, object);
    } else if (request.operation() == Operation.UPDATE) {
      checkUpdate(node, oldObject(request, Node.TYPE), object);
    }
  }

  private static void checkCreation(String node, Node object) throws Refusal {
    if (object.spec().configSource().isPresent()) {
      throw Refusal.ofNode(node, "is not allowed to create pods with a non-nil configSource");
    }
    Set<String> forbidden = forbiddenLabels(object.labels(), Map.of());
    if (!forbidden.isEmpty()) {
      throw Refusal.ofNode(
          node, "is not allowed to set the following labels: " + String.join(", ", forbidden));
    }
  }

  private static void checkUpdate(String node, Node old, Node object) throws Refusal {
    NodeConfigSource source = object.spec().configSource();
    if (source.isPresent() && !source.equals(old.spec().configSource())) {
      throw Refusal.ofNode(
          node, "is not allowed to update configSource to a new non-nil configSource");
    }
    if (!object.spec().taints().equals(old.spec().taints())) {
      throw Refusal.ofNode(node, "is not allowed to modify taints");
    }
    if (!object.metadata().ownerReferences().equals(old.metadata().ownerReferences())) {
      throw Refusal.ofNode(node, "is not allowed to modify ownerReferences");
    }
    Set<String> forbidden = forbiddenLabels(object.labels(), old.labels());
    if (!forbidden.isEmpty()) {
      throw Refusal.of("is not allowed to modify labels: " + String.join(", ", forbidden));
    }
  }

  /// The changed labels that a kubelet may not set, sorted.
  private static Set<String> forbiddenLabels(
      Map<String, String> after, Map<String, String> before) {
    return Stream.concat(after.keySet().stream(), before.keySet().stream())
        .filter(key -> !Objects.equals(after.get(key), before.get(key)) && isForbidden(key))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static boolean isForbidden(String key) {
    boolean isKubeletLabel = KUBELET_LABELS.contains(key) || isIn(KUBELET_DOMAINS, key);
    return isIn(RESTRICTED_DOMAINS, key) || (isIn(KUBERNETES_DOMAINS, key) && !isKubeletLabel);
  }

  private static boolean isIn(List<String> domains, String key) {
    int slash = key.indexOf('/');
    String prefix = slash < 0 ? "" : key.substring(0, slash);
    return domains.stream()
        .anyMatch(domain -> prefix.equals(domain) || prefix.endsWith("." + domain));
  }
}
