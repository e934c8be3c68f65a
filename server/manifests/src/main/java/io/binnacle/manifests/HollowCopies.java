package io.binnacle.manifests;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/// Annotates exported Nodes and Pods so that hollow nodes keep them in their exported state.
/// Without a kubelet, the Nodes would become unreachable and their Pods would be evicted.
final class HollowCopies {
  private static final String PREFIX = "binnacle.io/";
  private static final Set<String> STARTING = Set.of("ContainerCreating", "PodInitializing");

  private HollowCopies() {}

  /// A Node that was not ready gets no kubelet, and so stays as it was. The annotation `exported`
  /// keeps the default hollow node away, also after a restart without the dump.
  static ObjectValue node(ObjectValue node) {
    boolean wasDown =
        node.objects("status", "conditions").stream()
            .anyMatch(
                ready -> ready.hasTextAt("Ready", "type") && !ready.hasTextAt("True", "status"));
    return annotated(
        annotated(node, HollowNodes.EXPORTED_ANNOTATION, "true"),
        HollowNodes.HOLLOW_ANNOTATION,
        Boolean.toString(!wasDown));
  }

  static ObjectValue pod(ObjectValue exported) {
    String phase = exported.text("status", "phase").orElse("");
    boolean wasSimulated =
        exported.objects("status", "containerStatuses").stream()
            .anyMatch(status -> status.text("containerID").orElse("").startsWith("hollow://"));
    if (wasSimulated || phase.equals("Succeeded") || phase.equals("Failed")) {
      return exported;
    }
    ObjectValue pod = exported;
    for (String field : List.of("initContainerStatuses", "containerStatuses")) {
      for (ObjectValue status : exported.objects("status", field)) {
        String container = status.text("name").orElse("");
        for (Map.Entry<String, String> rule : rulesThatKeep(status).entrySet()) {
          pod = annotated(pod, PREFIX + rule.getKey() + "." + container, rule.getValue());
        }
      }
    }
    return pod;
  }

  /// Returns the rules for a hollow container under which its status lasts.
  private static Map<String, String> rulesThatKeep(ObjectValue status) {
    if (status.object("state", "running").isPresent()) {
      return status.flag("ready")
          ? Map.of("duration", "forever")
          : Map.of("duration", "forever", "ready-delay", "never");
    }
    String reason = status.text("state", "waiting", "reason").orElse("");
    if (reason.equals("CrashLoopBackOff")) {
      long exitCode = status.integer("lastState", "terminated", "exitCode").orElse(1L);
      return Map.of("duration", "1s", "exit-code", Long.toString(exitCode), "ready-delay", "never");
    }
    return reason.isEmpty() || STARTING.contains(reason)
        ? Map.of()
        : Map.of("waiting-reason", reason);
  }

  private static ObjectValue annotated(ObjectValue object, String key, String value) {
    // The name of a container can be too long for an annotation.
    boolean isValid = NameRules.labelKey(key).isEmpty();
    return isValid && object.at("metadata", "annotations", key).isEmpty()
        ? object.withAt(Value.of(value), "metadata", "annotations", key)
        : object;
  }

  /// Returns a hollow Node for each node that exported Pods run on and that is not among the
  /// objects; the Pods would be deleted otherwise. It has the labels that its Pods select.
  static List<ManifestObject> missingNodes(List<ManifestObject> objects) {
    Set<String> present =
        objects.stream()
            .filter(object -> object.is("Node"))
            .map(ManifestObject::name)
            .collect(Collectors.toSet());
    Map<String, List<ManifestObject>> podsByNode = new TreeMap<>();
    for (ManifestObject pod : objects) {
      String node = pod.value().text("spec", "nodeName").orElse("");
      if (pod.isExported() && pod.is("Pod") && !node.isEmpty() && !present.contains(node)) {
        podsByNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(pod);
      }
    }
    return podsByNode.entrySet().stream()
        .map(node -> missingNode(node.getKey(), node.getValue()))
        .toList();
  }

  private static ManifestObject missingNode(String name, List<ManifestObject> pods) {
    ObjectValue.Builder labels = ObjectValue.builder().put("kubernetes.io/os", "linux");
    if (NameRules.labelValue(name).isEmpty()) {
      labels.put("kubernetes.io/hostname", name);
    }
    pods.forEach(pod -> pod.value().object("spec", "nodeSelector").ifPresent(labels::putAll));
    ManifestObject first = pods.getFirst();
    ObjectValue metadata =
        ObjectValue.builder()
            .put("name", name)
            // The same at every start, so that a restart does not take it for another Node.
            .put("uid", UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString())
            .put("creationTimestamp", Metadata.text(first.value(), "creationTimestamp"))
            .put("labels", labels.build())
            .build();
    // Without a condition, the node lifecycle controller would take an old Node for unreachable.
    ObjectValue ready = ObjectValue.builder().put("type", "Ready").put("status", "True").build();
    return first.with(
        node(
            ObjectValue.builder()
                .put("apiVersion", "v1")
                .put("kind", "Node")
                .put("metadata", metadata)
                .put("status", ObjectValue.of("conditions", ListValue.of(ready)))
                .build()));
  }
}
