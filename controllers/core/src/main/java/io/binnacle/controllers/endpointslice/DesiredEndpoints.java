package io.binnacle.controllers.endpointslice;

import io.binnacle.apimachinery.memory.RequestMemory;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.PodEndpoint;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The endpoints that a Service must have, of one address type.
///
/// @param byPorts the endpoints by the ports of their slices: the number of a named port can differ
///   from pod to pod
record DesiredEndpoints(Map<List<Value>, List<ObjectValue>> byPorts) {
  /// With named ports, each pod can need its own copy of all ports.
  private static final long BYTES_PER_PORT = 200;

  /// A pod that can be an endpoint.
  ///
  /// @param node the pod's node; empty if it does not exist
  record Candidate(ObjectValue pod, Optional<ObjectValue> node) {

    /// Whether the pod has an address that may be in use. A pod that is being deleted still has
    /// one.
    static boolean hasAddress(ObjectValue pod) {
      return !Pods.hasEnded(pod) && !pod.items("status", "podIPs").isEmpty();
    }
  }

  /// Returns the endpoints for the pods that a Service selects.
  static DesiredEndpoints of(
      ObjectValue service, List<Candidate> candidates, AddressType addressType) {
    Map<List<Value>, List<ObjectValue>> byPorts = new LinkedHashMap<>();
    for (Candidate candidate : candidates) {
      PodEndpoint pod = new PodEndpoint(service, candidate.pod());
      List<Value> addresses =
          pod.addresses(addressType == AddressType.IPV6).<Value>map(Value::of).toList();
      List<ObjectValue> group =
          byPorts.computeIfAbsent(
              portsOf(pod),
              ports -> {
                RequestMemory.current().reserve(BYTES_PER_PORT * ports.size());
                return new ArrayList<>();
              });
      if (!addresses.isEmpty()) {
        group.add(endpoint(pod, addresses, candidate.node()));
      }
    }
    return new DesiredEndpoints(byPorts);
  }

  private static List<Value> portsOf(PodEndpoint endpoint) {
    List<Value> ports = new ArrayList<>();
    for (ObjectValue servicePort : endpoint.service().objects("spec", "ports")) {
      Optional<Long> number = endpoint.targetPort(servicePort);
      if (number.isPresent()) {
        ObjectValue.Builder port =
            ObjectValue.builder()
                .put("name", servicePort.text("name").orElse(""))
                .put("port", number.get())
                .put("protocol", servicePort.text("protocol").orElse("TCP"));
        servicePort.get("appProtocol").ifPresent(value -> port.put("appProtocol", value));
        ports.add(port.build());
      }
    }
    return ports;
  }

  private static ObjectValue endpoint(
      PodEndpoint endpoint, List<Value> addresses, Optional<ObjectValue> node) {
    boolean isServing = Pods.isReady(endpoint.pod());
    boolean isTerminating = ObjectMeta.isBeingDeleted(endpoint.pod());
    boolean isPublishedAlways = endpoint.service().flag("spec", "publishNotReadyAddresses");
    ObjectValue conditions =
        ObjectValue.builder()
            .put("ready", isPublishedAlways || (isServing && !isTerminating))
            .put("serving", isServing)
            .put("terminating", isTerminating)
            .build();
    ObjectValue.Builder value =
        ObjectValue.builder()
            .put("addresses", new ListValue(addresses))
            .put("conditions", conditions);
    endpoint.hostname().ifPresent(hostname -> value.put("hostname", hostname));
    value.put("targetRef", endpoint.reference());
    endpoint.pod().text("spec", "nodeName").ifPresent(name -> value.put("nodeName", name));
    node.flatMap(ZoneShares::zoneOf).ifPresent(zone -> value.put("zone", zone));
    return value.build();
  }

  /// Returns all endpoints, whatever their ports.
  List<ObjectValue> all() {
    return byPorts.values().stream().flatMap(List::stream).toList();
  }

  /// Returns the endpoints changed one by one.
  DesiredEndpoints map(UnaryOperator<ObjectValue> change) {
    Map<List<Value>, List<ObjectValue>> changed = new LinkedHashMap<>();
    byPorts.forEach((ports, group) -> changed.put(ports, group.stream().map(change).toList()));
    return new DesiredEndpoints(changed);
  }

  static boolean isReady(ObjectValue endpoint) {
    return endpoint.flag("conditions", "ready");
  }
}
