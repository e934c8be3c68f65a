package io.binnacle.controllers.certificate;

import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.NodeAddress;
import io.binnacle.views.core.v1.Service;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Brings DNS names and IP addresses into the form in which TLS clients compare them.
final class HostNames {
  private HostNames() {}

  /// Returns the canonical text of an IP address, or a DNS name in lower case without a final dot.
  static String canonical(String host) {
    String name = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
    return IpAddress.parse(name)
        .map(ip -> new IpAddress(ip.isIpv4(), ip.bits(), IpAddress.Form.PLAIN).toString())
        .orElseGet(() -> name.toLowerCase(Locale.ROOT));
  }

  /// Returns the canonical addresses in the status of a Node.
  static List<String> ofNode(Node node) {
    return node.status().addresses().stream()
        .map(NodeAddress::address)
        .map(HostNames::canonical)
        .distinct()
        .toList();
  }

  /// Returns a Node's first address of a type in each IP family.
  static Set<String> firstOfType(Node node, String type) {
    Set<String> first = new HashSet<>();
    Set<Boolean> families = new HashSet<>();
    for (NodeAddress address : node.status().addresses()) {
      String host = canonical(address.address());
      if (address.type().equals(type) && families.add(host.contains(":"))) {
        first.add(host);
      }
    }
    return first;
  }

  /// Returns the canonical name and external addresses of a Service.
  static List<String> ofService(Service service) {
    Stream<String> loadBalancer =
        service.status().loadBalancer().ingress().stream()
            .flatMap(ingress -> Stream.of(ingress.ip(), ingress.hostname()))
            .filter(host -> !host.isEmpty());
    return Stream.of(Stream.of(service.name()), service.spec().externalIPs().stream(), loadBalancer)
        .flatMap(Function.identity())
        .map(HostNames::canonical)
        .distinct()
        .toList();
  }
}
