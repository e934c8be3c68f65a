package io.binnacle.apis.proxy;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.clients.http.Destination;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.spi.controller.KubeletHost;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.tls.OutboundTls;
import java.util.List;
import java.util.StringJoiner;

/// Finds the address and port of a node's kubelet. Thread-safe.
///
/// @param ownKubelets the kubelets in this process, whose identity needs no certificate
public record KubeletLocator(
    ConnectSteps steps, List<String> addressTypes, KubeletHost ownKubelets) {
  private static final GroupVersionResource NODES = GroupVersionResource.core("nodes");
  private static final int DEFAULT_PORT = 10_250;

  /// Returns the address of a node's kubelet.
  ///
  /// @throws ApiException when there is no such node, or it has no usable address
  public Destination locate(RequestTarget target, String node) {
    ObjectValue found = steps.readObject(target, NODES, new ObjectKey("", node));
    long port = found.integer("status", "daemonEndpoints", "kubeletEndpoint", "Port").orElse(0L);
    Destination kubelet =
        new Destination(
            /* secure= */ true,
            address(found),
            port > 0 ? Math.toIntExact(port) : DEFAULT_PORT,
            OutboundTls.Backend.KUBELET);
    return ownKubelets.servesKubeletAt(kubelet.host(), kubelet.port())
        ? kubelet.unverified()
        : kubelet;
  }

  private String address(ObjectValue node) {
    List<Value> addresses = node.items("status", "addresses");
    for (String type : addressTypes) {
      for (Value address : addresses) {
        if (address instanceof ObjectValue entry && type.equals(entry.text("type").orElse(""))) {
          return entry.text("address").orElse("");
        }
      }
    }
    StringJoiner knownAddresses = new StringJoiner(" ", "[", "]");
    for (Value address : addresses) {
      if (address instanceof ObjectValue entry) {
        knownAddresses.add(
            "{" + entry.text("type").orElse("") + " " + entry.text("address").orElse("") + "}");
      }
    }
    throw ApiErrors.withoutReason(
        "no preferred addresses found; known addresses: " + knownAddresses);
  }
}
