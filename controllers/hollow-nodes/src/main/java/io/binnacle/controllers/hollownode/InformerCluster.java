package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.hollownode.kubelet.HollowCluster;
import io.binnacle.controllers.hollownode.kubelet.Processes;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.controllers.pod.PodsByNode;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Finds hollow nodes and their pods in informers. Thread-safe.
final class InformerCluster implements HollowCluster {
  private static final Function<ObjectValue, List<String>> PORT = InformerCluster::port;

  private final Informer nodes;
  private final Informer pods;
  private final Processes processes;
  private final PodsByNode podsByNode;
  private final Informer.Index nodesByPort;

  InformerCluster(Informer nodes, Informer pods, Processes processes) {
    this.processes = processes;
    this.nodes = nodes;
    this.pods = pods;
    this.podsByNode = new PodsByNode(pods);
    this.nodesByPort = nodes.index(PORT);
  }

  private static List<String> port(ObjectValue node) {
    return HollowNodes.isHollow(node)
        ? node.integer("status", "daemonEndpoints", "kubeletEndpoint", "Port").stream()
            .map(port -> Long.toString(port))
            .toList()
        : List.of();
  }

  /// Returns a node if it is hollow.
  Optional<ObjectValue> node(String name) {
    return nodes.get(new ObjectKey("", name)).filter(HollowNodes::isHollow);
  }

  @Override
  public List<ObjectValue> nodesAt(int port) {
    return nodesByPort.get(Integer.toString(port));
  }

  @Override
  public Optional<ObjectValue> pod(ObjectKey key) {
    return pods.get(key).filter(pod -> node(Pods.node(pod)).isPresent());
  }

  @Override
  public Processes processes() {
    return processes;
  }

  @Override
  public List<ObjectValue> podsOn(String node) {
    return podsByNode.on(node);
  }
}
