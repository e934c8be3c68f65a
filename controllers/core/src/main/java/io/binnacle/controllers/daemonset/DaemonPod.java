package io.binnacle.controllers.daemonset;

import io.binnacle.controllers.common.workload.PodControl;
import io.binnacle.views.apps.v1.DaemonSet;
import io.binnacle.views.core.v1.NodeAffinity;
import io.binnacle.views.core.v1.NodeSelector;
import io.binnacle.views.core.v1.NodeSelectorRequirement;
import io.binnacle.views.core.v1.NodeSelectorTerm;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodSpec;
import io.binnacle.views.core.v1.Toleration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Builds the pods of DaemonSets. Each has a node affinity by which the scheduler can assign it
/// only to its node.
final class DaemonPod {
  static final String HASH = "controller-revision-hash";
  private static final String GENERATION_LABEL = "pod-template-generation";
  private static final String GENERATION_ANNOTATION = "deprecated.daemonset.template.generation";
  private static final String NAME_FIELD = "metadata.name";

  private DaemonPod() {}

  /// Returns the tolerations of a pod, including those by which pods of DaemonSets stay on nodes
  /// with problems.
  ///
  /// @param spec the `spec` of the template
  static List<Toleration> tolerations(PodSpec spec) {
    List<Toleration> tolerations = new ArrayList<>(spec.tolerations());
    add(tolerations, "not-ready", "NoExecute");
    add(tolerations, "unreachable", "NoExecute");
    add(tolerations, "disk-pressure", "NoSchedule");
    add(tolerations, "memory-pressure", "NoSchedule");
    add(tolerations, "pid-pressure", "NoSchedule");
    add(tolerations, "unschedulable", "NoSchedule");
    if (spec.hostNetwork()) {
      add(tolerations, "network-unavailable", "NoSchedule");
    }
    return tolerations;
  }

  private static void add(List<Toleration> tolerations, String condition, String effect) {
    Toleration toleration =
        new Toleration()
            .withKey("node.kubernetes.io/" + condition)
            .withOperator("Exists")
            .withEffect(effect);
    // Replaces the same toleration with a time limit.
    tolerations.replaceAll(
        own -> own.withTolerationSeconds(Optional.empty()).equals(toleration) ? toleration : own);
    if (!tolerations.contains(toleration)) {
      tolerations.add(toleration);
    }
  }

  /// Returns a pod without a node affinity; see [#withNode].
  ///
  /// @param hash the hash of the revision
  static Pod of(DaemonSet daemonSet, String hash) {
    Pod pod =
        PodControl.podOf(daemonSet.spec().template(), daemonSet)
            .withLabel(HASH, hash)
            .withSpec(spec -> spec.withTolerations(tolerations(spec)));
    return generation(daemonSet).map(number -> pod.withLabel(GENERATION_LABEL, number)).orElse(pod);
  }

  private static Optional<String> generation(DaemonSet daemonSet) {
    return daemonSet.annotation(GENERATION_ANNOTATION);
  }

  static Pod withNode(Pod pod, String node) {
    NodeSelectorRequirement name =
        new NodeSelectorRequirement()
            .withKey(NAME_FIELD)
            .withOperator("In")
            .withValues(List.of(node));
    NodeSelectorTerm term = new NodeSelectorTerm().withMatchFields(List.of(name));
    NodeAffinity affinity =
        pod.spec()
            .affinity()
            .nodeAffinity()
            .withRequiredDuringSchedulingIgnoredDuringExecution(
                new NodeSelector().withNodeSelectorTerms(List.of(term)));
    return pod.withSpec(spec -> spec.withAffinity(spec.affinity().withNodeAffinity(affinity)));
  }

  /// Returns the node that a pod is or will be assigned to; empty if there is none.
  static String nodeOf(Pod pod) {
    String node = pod.spec().nodeName();
    return node.isEmpty() ? nodeOfAffinity(pod).orElse("") : node;
  }

  private static Optional<String> nodeOfAffinity(Pod pod) {
    NodeAffinity affinity = pod.spec().affinity().nodeAffinity();
    return affinity.requiredDuringSchedulingIgnoredDuringExecution().nodeSelectorTerms().stream()
        .flatMap(term -> term.matchFields().stream())
        .filter(field -> field.key().equals(NAME_FIELD) && field.operator().equals("In"))
        .map(NodeSelectorRequirement::values)
        .filter(names -> names.size() == 1)
        .map(List::getFirst)
        .findFirst();
  }

  /// Whether a pod has the current template of its DaemonSet.
  static boolean isUpdated(Pod pod, DaemonSet daemonSet, String hash) {
    Optional<String> generation = pod.label(GENERATION_LABEL);
    return pod.label(HASH).equals(Optional.of(hash))
        || (generation.isPresent() && generation.equals(generation(daemonSet)));
  }
}
