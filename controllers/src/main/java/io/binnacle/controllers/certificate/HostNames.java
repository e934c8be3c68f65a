package io.binnacle.controllers.certificate;

import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Locale;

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
}
