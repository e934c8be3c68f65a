package io.binnacle.controllers.hollownode;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.IpAddress;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A range of pod addresses such as `10.244.1.0/24` or `fd00:10:244:1::/64`.
///
/// @param first the address of the network itself
/// @param size the number of addresses, of which only the first 2^62 count
record AddressRange(IpAddress first, long size) {
  private static final int MIN_HOST_BITS = 2;
  private static final int MAX_HOST_BITS = 62;

  /// Parses a CIDR; empty if it is invalid or too small for a pod.
  static Optional<AddressRange> parse(String text) {
    return Cidr.parse(text)
        .filter(cidr -> cidr.prefixLength() >= 1 && hostBits(cidr) >= MIN_HOST_BITS)
        .map(
            cidr ->
                new AddressRange(
                    cidr.networkAddress(), 1L << Math.min(hostBits(cidr), MAX_HOST_BITS)));
  }

  /// Parses one CIDR, or two of different IP families with a comma between them; otherwise returns
  /// no ranges.
  static List<AddressRange> parseAll(String text) {
    String[] parts = text.split(",", -1);
    List<AddressRange> ranges = Stream.of(parts).flatMap(part -> parse(part).stream()).toList();
    long families = ranges.stream().map(range -> range.first.isIpv4()).distinct().count();
    return families == parts.length ? ranges : List.of();
  }

  private static int hostBits(Cidr cidr) {
    return cidr.address().bitLength() - cidr.prefixLength();
  }

  /// Returns an address by its position in the range; position 1 is the bridge of the node.
  String address(long position) {
    BigInteger bits = first.bits().add(BigInteger.valueOf(position));
    return new IpAddress(first.isIpv4(), bits, IpAddress.Form.PLAIN).toString();
  }
}
