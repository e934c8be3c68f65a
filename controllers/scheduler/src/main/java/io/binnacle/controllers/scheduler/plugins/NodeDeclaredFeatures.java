package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.controllers.pod.Node;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ClusterChange;
import io.binnacle.controllers.scheduler.framework.PreFilterResult;
import io.binnacle.controllers.scheduler.framework.Rejection;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Keeps pods on nodes whose kubelets list the features that the pods need in
/// `status.declaredFeatures`.
public final class NodeDeclaredFeatures implements SchedulingPlugin {
  private static final Optional<Rejection> MISSING =
      Optional.of(Rejection.unresolvable("node(s) didn't match Pod's required features"));

  @Override
  public String name() {
    return "NodeDeclaredFeatures";
  }

  @Override
  public PreFilterResult preFilter(PodInfo pod, Cluster cluster) {
    List<String> required = requiredBy(pod.object());
    return required.isEmpty()
        ? PreFilterResult.skip()
        : PreFilterResult.filter(
            node -> declaredBy(node.node()).containsAll(required) ? Optional.empty() : MISSING);
  }

  private static List<String> requiredBy(ObjectValue pod) {
    List<String> features = new ArrayList<>();
    if (restartsAll(pod, "containers") || restartsAll(pod, "initContainers")) {
      features.add("RestartAllContainersOnContainerExits");
    }
    if (pod.flag("spec", "hostNetwork")
        && pod.at("spec", "hostUsers").equals(Optional.of(Value.of(false)))) {
      features.add("UserNamespacesHostNetworkSupport");
    }
    return features;
  }

  private static boolean restartsAll(ObjectValue pod, String containers) {
    return pod.objects("spec", containers).stream()
        .flatMap(container -> container.objects("restartPolicyRules").stream())
        .anyMatch(rule -> rule.hasTextAt("RestartAllContainers", "action"));
  }

  private static List<String> declaredBy(Node node) {
    return node.object().texts("status", "declaredFeatures");
  }

  @Override
  public boolean mayBeSchedulableAfter(PodInfo pod, ClusterChange change) {
    return change instanceof ClusterChange.OfNode(var before, var after)
        && after.isPresent()
        && !before
            .map(NodeDeclaredFeatures::declaredBy)
            .equals(after.map(NodeDeclaredFeatures::declaredBy));
  }
}
