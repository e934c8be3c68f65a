package io.binnacle.controllers.common.pod;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.hash.SeededHash;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.ContainerPort;
import io.binnacle.views.core.v1.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// A port of its node that a pod uses (`hostPort`).
///
/// @param address `0.0.0.0` for all addresses of the node
public record HostPort(String address, String protocol, int port) {
  private static final String ALL_ADDRESSES = "0.0.0.0";

  /// Returns the ports of the containers and of the sidecars.
  public static List<HostPort> of(Pod pod) {
    List<HostPort> ports = new ArrayList<>();
    for (Container container : Pods.containersAndSidecars(pod)) {
      for (ContainerPort port : container.ports()) {
        if (port.hostPort() > 0) {
          String address = port.hostIP().isEmpty() ? ALL_ADDRESSES : port.hostIP();
          String protocol = port.protocol().isEmpty() ? "TCP" : port.protocol();
          ports.add(new HostPort(address, protocol, port.hostPort()));
        }
      }
    }
    return List.copyOf(ports);
  }

  /// Returns a test for ports that conflict with any of the given ones.
  public static Predicate<HostPort> conflictsWithAny(List<HostPort> ports) {
    Set<HostPort> exact = HashTables.setOf(ports);
    Set<HostPort> widened =
        ports.stream().map(HostPort::onAllAddresses).collect(HashTables.toSet());
    return other ->
        widened.contains(other) || exact.contains(other) || exact.contains(other.onAllAddresses());
  }

  private HostPort onAllAddresses() {
    return new HostPort(ALL_ADDRESSES, protocol, port);
  }

  @Override
  public int hashCode() {
    return SeededHash.of(address, protocol, port);
  }
}
