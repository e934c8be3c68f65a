package io.binnacle.controllers.hollownode;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Optional;

/// A range of IPv4 addresses such as `10.244.1.0/24`.
///
/// @param first the address of the network itself
/// @param size the number of addresses
record AddressRange(int first, long size) {

  /// Parses a CIDR; empty if it is not an IPv4 range or is too small for a pod.
  static Optional<AddressRange> parse(String cidr) {
    int slash = cidr.indexOf('/');
    if (slash < 0) {
      return Optional.empty();
    }
    try {
      int prefix = Integer.parseInt(cidr.substring(slash + 1));
      if (prefix < 1
          || prefix > 30
          || !(InetAddress.ofLiteral(cidr.substring(0, slash)) instanceof Inet4Address address)) {
        return Optional.empty();
      }
      int mask = -1 << (Integer.SIZE - prefix);
      return Optional.of(
          new AddressRange(
              ByteBuffer.wrap(address.getAddress()).getInt() & mask,
              1L << (Integer.SIZE - prefix)));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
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
