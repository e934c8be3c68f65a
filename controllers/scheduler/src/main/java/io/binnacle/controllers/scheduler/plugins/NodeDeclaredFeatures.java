package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ClusterChange;
import io.binnacle.controllers.scheduler.framework.NodeFilter;
import io.binnacle.controllers.scheduler.framework.PreFilterResult;
import io.binnacle.controllers.scheduler.framework.Rejection;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.ContainerRestartRule;
import io.binnacle.views.core.v1.PodSpec;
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
    List<String> required = requiredBy(pod.object().spec());
    return required.isEmpty()
        ? PreFilterResult.skip()
        : PreFilterResult.filter(new Declared(required));
  }

  private record Declared(List<String> required) implements NodeFilter.Local {
    @Override
    public Optional<Rejection> check(NodeInfo node) {
      return declaredBy(node.node()).containsAll(required) ? Optional.empty() : MISSING;
    }
  }

  private static List<String> requiredBy(PodSpec spec) {
    List<String> features = new ArrayList<>();
    if (restartsAll(spec.containers()) || restartsAll(spec.initContainers())) {
      features.add("RestartAllContainersOnContainerExits");
    }
    if (spec.hostNetwork() && !spec.hostUsers().orElse(true)) {
      features.add("UserNamespacesHostNetworkSupport");
    }
    return features;
  }

  private static boolean restartsAll(List<Container> containers) {
    for (Container container : containers) {
      for (ContainerRestartRule rule : container.restartPolicyRules()) {
        if (rule.action().equals("RestartAllContainers")) {
          return true;
        }
      }
    }
    return false;
  }

  private static List<String> declaredBy(ParsedNode node) {
    return node.object().status().declaredFeatures();
  }

  @Override
  public boolean mayBeSchedulableAfter(PodInfo pod, ClusterChange change) {
    return change instanceof ClusterChange.OfNode changed
        && changed.after().isPresent()
        && changed.changes(NodeDeclaredFeatures::declaredBy);
  }
}
