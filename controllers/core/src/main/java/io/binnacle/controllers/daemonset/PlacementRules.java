package io.binnacle.controllers.daemonset;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Node;
import io.binnacle.controllers.pod.RequiredNodes;
import io.binnacle.kinds.pod.Taint;
import io.binnacle.kinds.pod.Toleration;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// Decides which nodes must have a pod of a DaemonSet: by the node name, the node selector, the
/// required node affinity and the tolerations of its template.
///
/// @param nodeName empty if the template names no node
record PlacementRules(String nodeName, RequiredNodes required, List<Toleration> tolerations) {

  static PlacementRules of(ObjectValue daemonSet) {
    ObjectValue template = DaemonPod.templateOf(daemonSet);
    ObjectValue spec = template.object("spec").orElse(ObjectValue.empty());
    return new PlacementRules(
        spec.text("nodeName").orElse(""),
        RequiredNodes.of(template),
        DaemonPod.tolerations(spec).stream().map(Toleration::parse).toList());
  }

  Placement placementOn(ObjectValue node) {
    if (!(nodeName.isEmpty() || nodeName.equals(ObjectMeta.name(node)))
        || !(required.isUnrestricted() || required.includes(Node.of(node)))) {
      return Placement.MUST_NOT_RUN;
    }
    List<Taint> noExecute = Taint.of(node, Taint.NO_EXECUTE);
    if (!tolerates(Toleration.decidable(noExecute, tolerations))) {
      return Placement.MUST_NOT_RUN;
    }
    return tolerates(noExecute) && tolerates(Taint.of(node, Taint.NO_SCHEDULE))
        ? Placement.MUST_RUN
        : Placement.MAY_STAY;
  }

  private boolean tolerates(List<Taint> taints) {
    return Toleration.matching(taints, tolerations).isPresent();
  }
}
