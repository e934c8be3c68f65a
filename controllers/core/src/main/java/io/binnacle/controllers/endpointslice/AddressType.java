package io.binnacle.controllers.endpointslice;

import io.binnacle.views.core.v1.Service;
import io.binnacle.views.discovery.v1.EndpointSlice;
import java.util.Arrays;
import java.util.List;

/// The `addressType` of an EndpointSlice, which is also the name of an IP family of Services.
enum AddressType {
  IPV4("IPv4"),
  IPV6("IPv6");

  private final String text;

  AddressType(String text) {
    this.text = text;
  }

  String text() {
    return text;
  }

  /// Returns the address types that a Service has endpoints of.
  static List<AddressType> of(Service service) {
    List<String> families = service.spec().ipFamilies();
    return Arrays.stream(values()).filter(type -> families.contains(type.text)).toList();
  }

  boolean isTypeOf(EndpointSlice slice) {
    return slice.addressType().equals(text);
  }
}
