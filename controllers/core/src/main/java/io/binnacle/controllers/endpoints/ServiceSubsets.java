package io.binnacle.controllers.endpoints;

import io.binnacle.apimachinery.memory.RequestMemory;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.EndpointSubsets;
import io.binnacle.controllers.pod.PodEndpoint;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Builds the `subsets` of the Endpoints of a Service.
final class ServiceSubsets {
  /// Each pod gets its own copy of each port.
  private static final long BYTES_PER_PORT = 200;

  private ServiceSubsets() {}

  /// @param pods the pods that the Service selects
  static List<ObjectValue> of(ObjectValue service, List<ObjectValue> pods) {
    List<ObjectValue> subsets = new ArrayList<>();
    for (ObjectValue pod : pods) {
      if (isIncluded(service, pod)) {
        address(service, pod)
            .flatMap(address -> subsetOf(service, pod, address))
            .ifPresent(subsets::add);
      }
    }
    return EndpointSubsets.pack(subsets);
  }

  private static boolean isIncluded(ObjectValue service, ObjectValue pod) {
    return !Pods.hasEnded(pod) && (!ObjectMeta.isBeingDeleted(pod) || isPublishedAlways(service));
  }

  private static boolean isPublishedAlways(ObjectValue service) {
    return service.flag("spec", "publishNotReadyAddresses");
  }

  /// Returns the address of a pod in the first IP family of the Service: Endpoints have only one.
  private static Optional<ObjectValue> address(ObjectValue service, ObjectValue pod) {
    boolean isIpv6 =
        service.texts("spec", "ipFamilies").stream().findFirst().equals(Optional.of("IPv6"));
    PodEndpoint endpoint = new PodEndpoint(service, pod);
    return endpoint.addresses(isIpv6).findFirst().map(ip -> address(endpoint, ip));
  }

  private static ObjectValue address(PodEndpoint endpoint, String ip) {
    ObjectValue.Builder address = ObjectValue.builder().put("ip", ip);
    endpoint.hostname().ifPresent(hostname -> address.put("hostname", hostname));
    endpoint.pod().text("spec", "nodeName").ifPresent(node -> address.put("nodeName", node));
    return address.put("targetRef", endpoint.reference()).build();
  }

  /// Returns a subset with the ports that the pod has: it can lack a named one.
  private static Optional<ObjectValue> subsetOf(
      ObjectValue service, ObjectValue pod, ObjectValue address) {
    boolean isReady = isPublishedAlways(service) || Pods.isReady(pod);
    ObjectValue subset =
        ObjectValue.of(isReady ? "addresses" : "notReadyAddresses", ListValue.of(address));
    List<ObjectValue> servicePorts = service.objects("spec", "ports");
    if (servicePorts.isEmpty()) {
      return Optional.of(subset); // Only headless Services may have no ports.
    }
    RequestMemory.current().reserve(BYTES_PER_PORT * servicePorts.size());
    PodEndpoint endpoint = new PodEndpoint(service, pod);
    List<Value> ports =
        servicePorts.stream().<Value>flatMap(port -> port(port, endpoint).stream()).toList();
    return ports.isEmpty()
        ? Optional.empty()
        : Optional.of(subset.with("ports", new ListValue(ports)));
  }

  private static Optional<ObjectValue> port(ObjectValue servicePort, PodEndpoint endpoint) {
    return endpoint
        .targetPort(servicePort)
        .map(
            number -> {
              ObjectValue.Builder port = ObjectValue.builder();
              servicePort.text("name").ifPresent(name -> port.put("name", name));
              port.put("port", number);
              port.put("protocol", servicePort.text("protocol").orElse("TCP"));
              servicePort.get("appProtocol").ifPresent(value -> port.put("appProtocol", value));
              return port.build();
            });
  }
}
