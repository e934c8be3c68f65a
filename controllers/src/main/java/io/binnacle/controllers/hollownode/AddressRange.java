package io.binnacle.controllers.hollownode;

import io.binnacle.apimachinery.address.Cidr;
import java.util.Optional;

/// A range of IPv4 addresses such as `10.244.1.0/24`.
///
/// @param first the address of the network itself
/// @param size the number of addresses
record AddressRange(int first, long size) {

  /// Parses a CIDR; empty if it is not an IPv4 range or is too small for a pod.
  static Optional<AddressRange> parse(String text) {
    return Cidr.parse(text)
        .filter(cidr -> cidr.address().isIpv4())
        .filter(cidr -> cidr.prefixLength() >= 1 && cidr.prefixLength() <= 30)
        .map(
            cidr ->
                new AddressRange(
                    cidr.networkAddress().bits().intValue(),
                    1L << (Integer.SIZE - cidr.prefixLength())));
  }

  /// Returns an address by its position in the range; position 1 is the bridge of the node.
  String address(long position) {
    int address = (int) (first + position);
    return (address >>> 24)
        + "."
        + (address >>> 16 & 0xff)
        + "."
        + (address >>> 8 & 0xff)
        + "."
        + (address & 0xff);
  }
}
