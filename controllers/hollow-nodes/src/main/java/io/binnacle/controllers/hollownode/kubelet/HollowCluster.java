package io.binnacle.controllers.hollownode.kubelet;

import io.binnacle.controllers.common.pod.PodsByNode;
import io.binnacle.kinds.localprocess.WorkloadRef;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.util.List;
import java.util.Optional;

/// Finds hollow nodes and their pods in informers. Thread-safe.
public final class HollowCluster {
  private static final Indexer<Node> PORT = new Indexer<>(Node.TYPE, HollowCluster::port);

  private final TypedInformer<Node> nodes;
  private final TypedInformer<Pod> pods;
  private final Processes processes;
  private final PodsByNode podsByNode;
  private final TypedInformer.Index<Node> nodesByPort;

  public HollowCluster(TypedInformer<Node> nodes, TypedInformer<Pod> pods, Processes processes) {
    this.processes = processes;
    this.nodes = nodes;
    this.pods = pods;
    this.podsByNode = new PodsByNode(pods);
    this.nodesByPort = nodes.index(PORT);
  }

  private static List<String> port(Node node) {
    return HollowNodes.isHollow(node.json())
        ? List.of(Integer.toString(node.status().daemonEndpoints().kubeletEndpoint().port()))
        : List.of();
  }

  /// Returns a node if it is hollow.
  public Optional<Node> node(String name) {
    return nodes.get(new ObjectKey("", name)).filter(node -> HollowNodes.isHollow(node.json()));
  }

  /// Returns the hollow nodes whose kubelet listens at a port.
  List<Node> nodesAt(int port) {
    return nodesByPort.get(Integer.toString(port));
  }

  /// Returns a pod if it is on a hollow node.
  Optional<Pod> pod(ObjectKey key) {
    return pods.get(key).filter(pod -> node(pod.spec().nodeName()).isPresent());
  }

  /// Returns the simulated processes of the pods.
  public Processes processes() {
    return processes;
  }

  public List<Pod> podsOn(String node) {
    return podsByNode.on(node);
  }

  public List<Pod> podsOf(WorkloadRef workload) {
    return pods.list(workload.namespace()).stream().filter(workload::owns).toList();
  }
}
