package io.binnacle.controllers.nodeipam;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.IpAddress;
import java.math.BigInteger;
import java.util.Optional;

/// A range of addresses such as `10.244.0.0/16` or `fd00::/48`.
///
/// @param first its first address as a number
/// @param prefix the length of its prefix in bits
/// @param bits the length of its addresses: 32 or 128
record Subnet(BigInteger first, int prefix, int bits) {
  private static final int IPV4_BITS = 32;

  /// Parses a range; empty if it is malformed.
  static Optional<Subnet> parse(String text) {
    return Cidr.parse(text)
        .map(
            cidr ->
                new Subnet(
                    cidr.networkAddress().bits(), cidr.prefixLength(), cidr.address().bitLength()));
  }

  boolean isIpv6() {
    return bits != IPV4_BITS;
  }

  BigInteger last() {
    return first.add(BigInteger.ONE.shiftLeft(bits - prefix)).subtract(BigInteger.ONE);
  }

  boolean overlaps(Subnet other) {
    return bits == other.bits
        && first.compareTo(other.last()) <= 0
        && other.first.compareTo(last()) <= 0;
  }

  /// Returns the text in its canonical form.
  @Override
  public String toString() {
    return new IpAddress(!isIpv6(), first, IpAddress.Form.PLAIN) + "/" + prefix;
  }
}
