package io.binnacle.manifests;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.kinds.simulation.SimulatedVolumes;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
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

  static ObjectValue pod(ObjectValue exported, ExportTime export) {
    ObjectValue pod = exported;
    for (var rule : new PodFailures(export).annotationsOf(Pod.of(exported)).entrySet()) {
      pod = annotated(pod, rule.getKey(), rule.getValue());
    }
    return pod;
  }

  /// A claim whose provisioner has long been asked for a volume gets no simulated one.
  static ObjectValue claim(ObjectValue exported, ExportTime export) {
    PersistentVolumeClaim claim = PersistentVolumeClaim.of(exported);
    boolean isStuck =
        claim.spec().volumeName().isEmpty()
            && claim.annotation("volume.kubernetes.io/storage-provisioner").isPresent()
            && export.isStuckSince(claim.metadata().creationTimestamp());
    return isStuck ? annotated(exported, SimulatedVolumes.STUCK_ANNOTATION, "true") : exported;
  }

  private static ObjectValue annotated(ObjectValue object, String key, String value) {
    return object.at("metadata", "annotations", key).isEmpty()
        ? object.withAt(Value.of(value), "metadata", "annotations", key)
        : object;
  }

  /// Returns the records by which hollow nodes break the new Pods of broken workloads.
  static List<ManifestObject> workloadFailures(List<ManifestObject> objects, ExportTime export) {
    List<ManifestObject> pods =
        objects.stream().filter(object -> object.isExported() && object.is("Pod")).toList();
    return new PodFailures(export)
        .ofWorkloads(pods.stream().map(pod -> Pod.of(pod.value())).toList()).stream()
            .map(failures -> addedFor(pods.getFirst(), failures.withTypeMeta().json()))
            .toList();
  }

  /// Returns a new object that counts as exported together with another one.
  private static ManifestObject addedFor(ManifestObject exported, ObjectValue added) {
    // The same at every start, so that a restart does not take it for another object.
    UUID uid = UUID.nameUUIDFromBytes(Metadata.name(added).getBytes(StandardCharsets.UTF_8));
    return exported.with(
        Metadata.withUid(added, uid, Metadata.text(exported.value(), "creationTimestamp")));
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
    ObjectValue metadata =
        ObjectValue.builder().put("name", name).put("labels", labels.build()).build();
    // Without a condition, the node lifecycle controller would take an old Node for unreachable.
    ObjectValue ready = ObjectValue.builder().put("type", "Ready").put("status", "True").build();
    return addedFor(
        pods.getFirst(),
        node(
            ObjectValue.builder()
                .put("apiVersion", "v1")
                .put("kind", "Node")
                .put("metadata", metadata)
                .put("status", ObjectValue.of("conditions", ListValue.of(ready)))
                .build()));
  }
}
