package io.binnacle.controllers.daemonset;

import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.common.node.RequiredNodes;
import io.binnacle.kinds.pod.Taint;
import io.binnacle.kinds.pod.Toleration;
import io.binnacle.views.View;
import io.binnacle.views.apps.v1.DaemonSet;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.PodSpec;
import java.util.List;

/// Decides which nodes must have a pod of a DaemonSet: by the node name, the node selector, the
/// required node affinity and the tolerations of its template.
///
/// @param nodeName empty if the template names no node
record PlacementRules(String nodeName, RequiredNodes required, List<Toleration> tolerations) {

  static PlacementRules of(DaemonSet daemonSet) {
    PodSpec spec = daemonSet.spec().template().spec();
    return new PlacementRules(
        spec.nodeName(),
        RequiredNodes.of(spec),
        DaemonPod.tolerations(spec).stream().map(View::json).map(Toleration::parse).toList());
  }

  Placement placementOn(Node node) {
    if (!(nodeName.isEmpty() || nodeName.equals(node.name()))
        || !(required.isUnrestricted() || required.includes(ParsedNode.of(node)))) {
      return Placement.MUST_NOT_RUN;
    }
    List<Taint> noExecute = Taint.of(node.json(), Taint.NO_EXECUTE);
    if (!tolerates(Toleration.decidable(noExecute, tolerations))) {
      return Placement.MUST_NOT_RUN;
    }
    return tolerates(noExecute) && tolerates(Taint.of(node.json(), Taint.NO_SCHEDULE))
        ? Placement.MUST_RUN
        : Placement.MAY_STAY;
  }

  private boolean tolerates(List<Taint> taints) {
    return Toleration.matching(taints, tolerations).isPresent();
  }
}
