package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Nodes;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.kinds.pod.Taint;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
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
  private static final String TAINT = "binnacle.io/real-nodes-joined";
  private static final String REASON = "HollowNodeRetired";
  private static final Value NO_PODS = Value.of("0");

  private NodeRetirement() {}

  static boolean isRetired(ObjectValue node) {
    return Taint.of(node).stream().anyMatch(taint -> taint.key().equals(TAINT));
  }

  /// Taints a node and reports why. Also removes its OS labels: DaemonSets such as kube-proxy
  /// tolerate every taint, but select nodes by those labels.
  static void retire(ObjectValue node, String realNode, ControllerClient client)
      throws SpiException {
    List<Value> taints = new ArrayList<>(node.items("spec", "taints"));
    for (String effect : List.of(Taint.NO_SCHEDULE, Taint.NO_EXECUTE)) {
      taints.add(ObjectValue.builder().put("key", TAINT).put("effect", effect).build());
    }
    ObjectValue labels =
        ObjectMeta.labels(node).without("kubernetes.io/os").without("beta.kubernetes.io/os");
    var _ =
        client.update(
            Nodes.RESOURCE,
            "",
            node.withAt(new ListValue(taints), "spec", "taints")
                .withAt(labels, "metadata", "labels"));
    String name = ObjectMeta.name(node);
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
  static ObjectValue withoutRoom(ObjectValue node) {
    return node.withAt(NO_PODS, "status", "allocatable", "pods");
  }

  /// Deletes a pod that a retired node has started, so that its controller replaces it. A new pod
  /// stays pending, because its controller would create it on this node again and again.
  ///
  /// @param pod has its `apiVersion` and `kind`
  static void turnAway(ObjectValue pod, ControllerClient client) throws SpiException {
    if (!PodAdmission.isNew(pod)) {
      client.delete(Pods.RESOURCE, ObjectMeta.key(pod), ObjectMeta.deleteOptions(pod));
    }
    client.recordEvent(
        pod,
        EventType.WARNING,
        REASON,
        "The simulated node %s no longer runs pods, because a real node joined."
            .formatted(Pods.node(pod)));
  }
}
