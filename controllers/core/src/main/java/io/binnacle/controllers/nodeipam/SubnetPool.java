package io.binnacle.controllers.nodeipam;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.IpAddress;
import java.math.BigInteger;
import java.util.BitSet;
import java.util.Optional;

/// The subnets of equal size into which the pod network is divided, and which of them are used.
/// Thread-safe.
final class SubnetPool {
  private final Cidr network;
  private final int prefix;
  private final int size;
  private final BitSet used = new BitSet();

  /// Where the next search begins, so that a released subnet is not used again immediately.
  private int next;

  /// @param prefix the length of the prefix of the subnets; at least that of the network
  SubnetPool(Cidr network, int prefix) {
    this.network = network;
    this.prefix = prefix;
    this.size = 1 << (prefix - network.prefixLength());
  }

  /// Takes a free subnet; empty if there is none.
  synchronized Optional<Cidr> take() {
    int index = used.nextClearBit(next);
    if (index >= size) {
      index = used.nextClearBit(0);
    }
    if (index >= size) {
      return Optional.empty();
    }
    used.set(index);
    next = index + 1;
    IpAddress start = network.networkAddress();
    BigInteger offset = BigInteger.valueOf(index).shiftLeft(start.bitLength() - prefix);
    IpAddress first = new IpAddress(start.isIpv4(), start.bits().add(offset), IpAddress.Form.PLAIN);
    return Optional.of(new Cidr(first, prefix, /* hasLeadingZeros= */ false));
  }

  /// Marks all subnets that overlap a range as used or free.
  ///
  /// @return false if none does
  synchronized boolean mark(Cidr range, boolean isUsed) {
    // Two ranges overlap only if one contains the other.
    Cidr overlap = range.contains(network) ? network : range;
    if (!network.contains(overlap)) {
      return false;
    }
    BigInteger offset = overlap.networkAddress().bits().subtract(network.networkAddress().bits());
    int first = offset.shiftRight(network.address().bitLength() - prefix).intValueExact();
    int count = 1 << Math.max(0, prefix - overlap.prefixLength());
    used.set(first, first + count, isUsed);
    return true;
  }
}
