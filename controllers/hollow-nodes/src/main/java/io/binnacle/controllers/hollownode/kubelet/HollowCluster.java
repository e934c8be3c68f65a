package io.binnacle.controllers.hollownode.kubelet;

import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.util.List;
import java.util.Optional;

/// Looks up hollow nodes and their pods for the kubelet. Thread-safe.
public interface HollowCluster {

  /// Returns the hollow nodes whose kubelet listens at a port.
  List<Node> nodesAt(int port);

  /// Returns a pod if it is on a hollow node.
  Optional<Pod> pod(ObjectKey key);

  List<Pod> podsOn(String node);

  /// Returns the simulated processes of the pods.
  Processes processes();
}
