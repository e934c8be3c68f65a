package io.binnacle.controllers.hollownode;

import io.binnacle.views.core.v1.NodeAddress;
import java.util.List;

/// The address at which a kubelet listens.
record KubeletAddress(String host, int port) {

  /// Returns the `addresses` of a node. Uses the host for both types: API servers try `Hostname`
  /// first, and a node's name may not be resolvable.
  List<NodeAddress> nodeAddresses() {
    return List.of(address("InternalIP"), address("Hostname"));
  }

  private NodeAddress address(String type) {
    return new NodeAddress().withType(type).withAddress(host);
  }
}
