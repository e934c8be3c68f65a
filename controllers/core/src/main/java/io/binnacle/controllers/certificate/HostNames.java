package io.binnacle.controllers.certificate;

import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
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
  static List<String> ofNode(ObjectValue node) {
    return node.objects("status", "addresses").stream()
        .flatMap(address -> address.text("address").stream())
        .map(HostNames::canonical)
        .distinct()
        .toList();
  }

  /// Returns the first `InternalIP` and the first `ExternalIP` of each IP family.
  static Set<String> primaryOfNode(ObjectValue node) {
    Set<String> primary = new HashSet<>();
    for (String type : List.of("InternalIP", "ExternalIP")) {
      Set<Boolean> families = new HashSet<>();
      for (ObjectValue address : node.objects("status", "addresses")) {
        String host = canonical(address.text("address").orElse(""));
        if (address.hasTextAt(type, "type") && families.add(host.contains(":"))) {
          primary.add(host);
        }
      }
    }
    return primary;
  }

  /// Returns the canonical name and external addresses of a Service.
  static List<String> ofService(ObjectValue service) {
    Stream<String> loadBalancer =
        service.objects("status", "loadBalancer", "ingress").stream()
            .flatMap(ingress -> Stream.of(ingress.text("ip"), ingress.text("hostname")))
            .flatMap(Optional::stream);
    return Stream.of(
            Stream.of(ObjectMeta.name(service)),
            service.texts("spec", "externalIPs").stream(),
            loadBalancer)
        .flatMap(Function.identity())
        .map(HostNames::canonical)
        .distinct()
        .toList();
  }
}
