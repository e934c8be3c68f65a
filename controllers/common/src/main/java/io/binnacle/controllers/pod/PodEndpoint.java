package io.binnacle.controllers.pod;

import io.binnacle.controllers.meta.IpText;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;
import java.util.stream.Stream;

/// A pod as an endpoint of a Service that selects it.
public record PodEndpoint(ObjectValue service, ObjectValue pod) {

  /// Returns the addresses of one family.
  public Stream<String> addresses(boolean ipv6) {
    return pod.objects("status", "podIPs").stream()
        .flatMap(address -> address.text("ip").stream())
        .map(IpText::canonical)
        .filter(address -> address.contains(":") == ipv6);
  }

  /// Returns the name that the pod has in the DNS below the Service; empty if it has none.
  public Optional<String> hostname() {
    return pod.text("spec", "hostname")
        .filter(_ -> pod.hasTextAt(ObjectMeta.name(service), "spec", "subdomain"));
  }

  /// Returns the port of the pod to which a port of the Service forwards.
  ///
  /// @return empty if no container has a port with the name that the Service refers to
  public Optional<Long> targetPort(ObjectValue servicePort) {
    return switch (servicePort.at("targetPort").orElse(null)) {
      case NumberValue.IntegerNumber(long number) -> Optional.of(number);
      case TextValue(String name) -> namedPort(name, servicePort.text("protocol"));
      case null, default -> Optional.empty();
    };
  }

  private Optional<Long> namedPort(String name, Optional<String> protocol) {
    return Pods.containersAndSidecars(pod).stream()
        .flatMap(container -> container.objects("ports").stream())
        .filter(port -> port.hasTextAt(name, "name"))
        .filter(port -> port.text("protocol").equals(protocol))
        .flatMap(port -> port.integer("containerPort").stream())
        .findFirst();
  }

  /// Returns the reference from the endpoint to the pod.
  public Value reference() {
    return ObjectValue.builder()
        .put("kind", Pods.KIND.kind())
        .put("namespace", ObjectMeta.namespace(pod))
        .put("name", ObjectMeta.name(pod))
        .put("uid", ObjectMeta.uid(pod))
        .build();
  }
}
