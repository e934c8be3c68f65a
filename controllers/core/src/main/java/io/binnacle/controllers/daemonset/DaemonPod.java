package io.binnacle.controllers.daemonset;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.controllers.pod.PodTemplate;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Builds the pods of DaemonSets. Each has a node affinity by which the scheduler can assign it
/// only to its node.
final class DaemonPod {
  static final String HASH = "controller-revision-hash";
  private static final String GENERATION_LABEL = "pod-template-generation";
  private static final String GENERATION_ANNOTATION = "deprecated.daemonset.template.generation";

  /// The path of the `NodeSelector` in the `spec` of a pod.
  static final String[] REQUIRED_AFFINITY = {
    "affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution"
  };

  private DaemonPod() {}

  static ObjectValue templateOf(ObjectValue daemonSet) {
    return daemonSet.object("spec", "template").orElse(ObjectValue.empty());
  }

  /// Returns the tolerations of a pod, including those by which pods of DaemonSets stay on nodes
  /// with problems.
  ///
  /// @param spec the `spec` of the template
  static List<ObjectValue> tolerations(ObjectValue spec) {
    List<ObjectValue> tolerations = new ArrayList<>(spec.objects("tolerations"));
    add(tolerations, "not-ready", "NoExecute");
    add(tolerations, "unreachable", "NoExecute");
    add(tolerations, "disk-pressure", "NoSchedule");
    add(tolerations, "memory-pressure", "NoSchedule");
    add(tolerations, "pid-pressure", "NoSchedule");
    add(tolerations, "unschedulable", "NoSchedule");
    if (spec.flag("hostNetwork")) {
      add(tolerations, "network-unavailable", "NoSchedule");
    }
    return tolerations;
  }

  private static void add(List<ObjectValue> tolerations, String condition, String effect) {
    ObjectValue toleration =
        ObjectValue.builder()
            .put("key", "node.kubernetes.io/" + condition)
            .put("operator", "Exists")
            .put("effect", effect)
            .build();
    // Replaces the same toleration with a time limit.
    tolerations.replaceAll(
        existing ->
            existing.without("tolerationSeconds").equals(toleration) ? toleration : existing);
    if (!tolerations.contains(toleration)) {
      tolerations.add(toleration);
    }
  }

  /// Returns a pod without a node affinity; see [#withNode].
  ///
  /// @param hash the hash of the revision
  static ObjectValue of(ObjectValue daemonSet, String hash) {
    ObjectValue template = templateOf(daemonSet);
    ObjectValue pod =
        PodTemplate.podOf(
            template,
            ObjectMeta.name(daemonSet),
            OwnerReference.controller(DaemonSetController.KIND, daemonSet));
    ObjectValue labels = ObjectMeta.labels(pod).with(HASH, Value.of(hash));
    Optional<String> generation = generation(daemonSet);
    if (generation.isPresent()) {
      labels = labels.with(GENERATION_LABEL, Value.of(generation.get()));
    }
    List<ObjectValue> tolerations =
        tolerations(template.object("spec").orElse(ObjectValue.empty()));
    return pod.withAt(labels, "metadata", "labels")
        .withAt(new ListValue(List.copyOf(tolerations)), "spec", "tolerations");
  }

  private static Optional<String> generation(ObjectValue daemonSet) {
    return ObjectMeta.annotation(daemonSet, GENERATION_ANNOTATION);
  }

  static ObjectValue withNode(ObjectValue pod, String node) {
    ObjectValue name =
        ObjectValue.builder()
            .put("key", "metadata.name")
            .put("operator", "In")
            .put("values", ListValue.of(Value.of(node)))
            .build();
    ObjectValue term = ObjectValue.of("matchFields", ListValue.of(name));
    ObjectValue spec =
        pod.object("spec")
            .orElse(ObjectValue.empty())
            .withAt(ObjectValue.of("nodeSelectorTerms", ListValue.of(term)), REQUIRED_AFFINITY);
    return pod.with("spec", spec);
  }

  /// Returns the node that a pod is or will be assigned to; empty if there is none.
  static String nodeOf(ObjectValue pod) {
    String node = Pods.node(pod);
    return node.isEmpty() ? nodeOfAffinity(pod).orElse("") : node;
  }

  private static Optional<String> nodeOfAffinity(ObjectValue pod) {
    return pod.object("spec").flatMap(spec -> spec.object(REQUIRED_AFFINITY)).stream()
        .flatMap(required -> required.objects("nodeSelectorTerms").stream())
        .flatMap(term -> term.objects("matchFields").stream())
        .filter(field -> field.hasTextAt("metadata.name", "key"))
        .filter(field -> field.hasTextAt("In", "operator"))
        .map(field -> field.texts("values"))
        .filter(names -> names.size() == 1)
        .map(List::getFirst)
        .findFirst();
  }

  /// Whether a pod has the current template of its DaemonSet.
  static boolean isUpdated(ObjectValue pod, ObjectValue daemonSet, String hash) {
    ObjectValue labels = ObjectMeta.labels(pod);
    return labels.hasTextAt(hash, HASH)
        || (labels.has(GENERATION_LABEL)
            && labels.text(GENERATION_LABEL).equals(generation(daemonSet)));
  }
}
