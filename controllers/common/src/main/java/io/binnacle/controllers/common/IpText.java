package io.binnacle.controllers.common;

import io.binnacle.apimachinery.address.IpAddress;

/// Writes IPv6 addresses in their canonical form (RFC 5952), which EndpointSlices require. Pods and
/// Endpoints accept other forms.
public final class IpText {

  private IpText() {}

  /// Returns the canonical text of an IPv6 address; any other text stays as it is.
  public static String canonical(String address) {
    return IpAddress.parse(address)
        .filter(parsed -> !parsed.isIpv4())
        .map(IpAddress::toString)
        .orElse(address);
  }
}
