package io.binnacle.controllers.endpointslice;

import io.binnacle.spi.value.ObjectValue;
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
  static List<AddressType> of(ObjectValue service) {
    List<String> families = service.texts("spec", "ipFamilies");
    return Arrays.stream(values()).filter(type -> families.contains(type.text)).toList();
  }

  boolean isTypeOf(ObjectValue slice) {
    return slice.hasTextAt(text, "addressType");
  }
}
