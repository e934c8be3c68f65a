package io.binnacle.controllers.pod;

import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;

/// A port of its node that a pod uses (`hostPort`).
///
/// @param address `0.0.0.0` for all addresses of the node
public record HostPort(String address, String protocol, int port) {
  private static final String ALL_ADDRESSES = "0.0.0.0";

  /// Returns the ports of the containers and of the sidecars.
  public static List<HostPort> of(ObjectValue pod) {
    List<HostPort> ports = new ArrayList<>();
    pod.objects("spec", "containers").forEach(container -> add(container, ports));
    pod.objects("spec", "initContainers").stream()
        .filter(container -> container.hasTextAt("Always", "restartPolicy"))
        .forEach(container -> add(container, ports));
    return List.copyOf(ports);
  }

  private static void add(ObjectValue container, List<HostPort> ports) {
    for (ObjectValue port : container.objects("ports")) {
      int number = FieldValues.number(port, "hostPort");
      if (number > 0) {
        String address = port.text("hostIP").orElse("");
        ports.add(
            new HostPort(
                address.isEmpty() ? ALL_ADDRESSES : address,
                port.text("protocol").orElse("TCP"),
                number));
      }
    }
  }

  public boolean conflictsWith(HostPort other) {
    return port == other.port
        && protocol.equals(other.protocol)
        && (address.equals(other.address)
            || address.equals(ALL_ADDRESSES)
            || other.address.equals(ALL_ADDRESSES));
  }
}
