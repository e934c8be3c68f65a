package io.binnacle.apis.allocation;

import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.spi.value.ObjectValue;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/// Finds the IP addresses and node ports that a Service has. Pure.
public final class ServiceAllocations {
  private static final String MANAGED_BY = "ipaddress.kubernetes.io/managed-by";
  private static final String FAMILY = "ipaddress.kubernetes.io/ip-family";
  private static final String MANAGER = "ipallocator.k8s.io";

  private ServiceAllocations() {}

  /// The labels of an IPAddress that was created for a Service.
  public static ObjectValue ipAddressLabels(String address) {
    IpFamily family = address.indexOf(':') < 0 ? IpFamily.IPV4 : IpFamily.IPV6;
    return ObjectValue.builder().put(FAMILY, family.toString()).put(MANAGED_BY, MANAGER).build();
  }

  /// Whether an IPAddress was created for a Service, rather than by a user.
  public static boolean isManaged(ObjectValue ipAddress) {
    return ipAddress.text("metadata", "labels", MANAGED_BY).equals(Optional.of(MANAGER));
  }

  /// Returns the IP addresses and node ports of a Service.
  public static Set<Allocation> of(ObjectValue service) {
    Set<Allocation> allocations = new LinkedHashSet<>();
    if (!Services.isExternalName(service)) {
      for (String address : Services.clusterIps(service)) {
        // `None` is no address.
        IpAddress.parse(address).ifPresent(a -> allocations.add(Allocation.address(a.toString())));
      }
    }
    if (Services.mayHaveNodePorts(service)) {
      for (ObjectValue port : service.objects("spec", "ports")) {
        addNodePort(port.integer("nodePort").orElse(0L), allocations);
      }
    }
    if (Services.needsHealthCheckPort(service)) {
      addNodePort(service.integer("spec", "healthCheckNodePort").orElse(0L), allocations);
    }
    return allocations;
  }

  private static void addNodePort(long port, Set<Allocation> allocations) {
    if (port != 0) {
      allocations.add(Allocation.nodePort(port));
    }
  }
}
