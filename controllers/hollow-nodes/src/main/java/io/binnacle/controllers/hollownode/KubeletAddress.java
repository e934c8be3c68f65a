package io.binnacle.controllers.hollownode;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;

/// The address at which a kubelet listens.
record KubeletAddress(String host, int port) {

  /// Returns the `addresses` of a node. Uses the host for both types: API servers try `Hostname`
  /// first, and a node's name may not be resolvable.
  ListValue nodeAddresses() {
    return ListValue.of(address("InternalIP"), address("Hostname"));
  }

  private ObjectValue address(String type) {
    return ObjectValue.builder().put("type", type).put("address", host).build();
  }
}
