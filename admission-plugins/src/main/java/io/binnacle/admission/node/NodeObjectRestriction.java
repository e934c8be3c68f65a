package io.binnacle.admission.node;

import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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
    String name =
        request.key().name().isEmpty()
            ? request.object().flatMap(object -> object.text("metadata", "name")).orElse("")
            : request.key().name();
    if (!name.equals(node)) {
      throw Refusal.of(
          request, "node \"" + node + "\" is not allowed to modify node \"" + name + "\"");
    }
    ObjectValue object = request.object().orElse(ObjectValue.empty());
    if (request.operation() == Operation.CREATE) {
      checkCreation(node, request, object);
    } else if (request.operation() == Operation.UPDATE) {
      checkUpdate(node, request, object);
    }
  }

  private static void checkCreation(String node, AdmissionRequest request, ObjectValue object)
      throws Refusal {
    if (object.object("spec", "configSource").isPresent()) {
      throw Refusal.of(
          request,
          "node \"" + node + "\" is not allowed to create pods with a non-nil configSource");
    }
    Set<String> forbidden = forbiddenLabels(object, ObjectValue.empty());
    if (!forbidden.isEmpty()) {
      throw Refusal.of(
          request,
          "node \""
              + node
              + "\" is not allowed to set the following labels: "
              + String.join(", ", forbidden));
    }
  }

  private static void checkUpdate(String node, AdmissionRequest request, ObjectValue object)
      throws Refusal {
    ObjectValue old = request.oldObject().orElse(ObjectValue.empty());
    Optional<ObjectValue> source = object.object("spec", "configSource");
    if (source.isPresent() && !source.equals(old.object("spec", "configSource"))) {
      throw Refusal.of(
          request,
          "node \""
              + node
              + "\" is not allowed to update configSource to a new non-nil"
              + " configSource");
    }
    if (!object.items("spec", "taints").equals(old.items("spec", "taints"))) {
      throw Refusal.of(request, "node \"" + node + "\" is not allowed to modify taints");
    }
    if (!object
        .items("metadata", "ownerReferences")
        .equals(old.items("metadata", "ownerReferences"))) {
      throw Refusal.of(request, "node \"" + node + "\" is not allowed to modify ownerReferences");
    }
    Set<String> forbidden = forbiddenLabels(object, old);
    if (!forbidden.isEmpty()) {
      throw Refusal.of(request, "is not allowed to modify labels: " + String.join(", ", forbidden));
    }
  }

  /// The changed labels that a kubelet may not set, sorted.
  private static Set<String> forbiddenLabels(ObjectValue object, ObjectValue old) {
    ObjectValue after = object.object("metadata", "labels").orElse(ObjectValue.empty());
    ObjectValue before = old.object("metadata", "labels").orElse(ObjectValue.empty());
    Set<String> forbidden = new TreeSet<>();
    Stream.concat(after.names().stream(), before.names().stream())
        .filter(key -> !after.get(key).equals(before.get(key)))
        .filter(NodeObjectRestriction::isForbidden)
        .forEach(forbidden::add);
    return forbidden;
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
