package io.binnacle.controllers.hollownode;

import static io.binnacle.kinds.pod.Taint.NO_EXECUTE;
import static io.binnacle.kinds.pod.Taint.NO_SCHEDULE;

import io.binnacle.controllers.common.node.Nodes;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.model.Quantity;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.Taint;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes a hollow node out of service when a real node joins. Its pods would otherwise be ready
/// endpoints that never respond, and its Jobs would complete without running.
///
/// The taint records the retirement, so it lasts across restarts and while real nodes come and go.
final class NodeRetirement {
  private static final Logger LOG = LoggerFactory.getLogger(NodeRetirement.class);
  private static final String REASON = "HollowNodeRetired";

  private NodeRetirement() {}

  /// Taints a node and reports why. Also removes its OS labels: DaemonSets such as kube-proxy
  /// tolerate every taint, but select nodes by those labels.
  static void retire(Node node, String realNode, TypedClient client) throws SpiException {
    List<Taint> taints = new ArrayList<>(node.spec().taints());
    for (String effect : List.of(NO_SCHEDULE, NO_EXECUTE)) {
      taints.add(new Taint().withKey(HollowNodes.RETIRED_TAINT).withEffect(effect));
    }
    client.update(
        node.withSpec(spec -> spec.withTaints(taints))
            .withoutLabel("kubernetes.io/os")
            .withoutLabel("beta.kubernetes.io/os"));
    String name = node.name();
    client.recordEvent(
        Nodes.reference(node),
        EventType.WARNING,
        REASON,
        ("The real node %s joined, so this simulated node no longer runs pods. Remove it with"
                + " \"kubectl delete node %s\", or keep it by starting the server with --nodes 1.")
            .formatted(realNode, name));
    LOG.atWarn()
        .addKeyValue("node", name)
        .addKeyValue("realNode", realNode)
        .log(
            "a real node joined, so the default hollow node no longer runs pods; start the server"
                + " with --real-nodes, or with --nodes 1 to keep the hollow node");
  }

  /// Returns the node without room for pods, which also stops the scheduler from choosing it for
  /// pods that tolerate every taint.
  static Node withoutRoom(Node node) {
    return node.withStatus(
        status -> status.withAllocatable(status.allocatable().with("pods", Quantity.ZERO)));
  }

  /// Deletes a pod that a retired node has started, so that its controller replaces it. A new pod
  /// stays pending, because its controller would create it on this node again and again.
  static void turnAway(Pod pod, TypedClient client) throws SpiException {
    if (!PodAdmission.isNew(pod) && !client.delete(pod)) {
      return;
    }
    client.recordEvent(
        pod,
        EventType.WARNING,
        REASON,
        "The simulated node %s no longer runs pods, because a real node joined."
            .formatted(pod.spec().nodeName()));
  }
}
