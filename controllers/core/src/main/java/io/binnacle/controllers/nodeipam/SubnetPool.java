package io.binnacle.controllers.nodeipam;

import java.math.BigInteger;
import java.util.BitSet;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/// The subnets of equal size into which the pod network is divided, and which of them are used.
/// Thread-safe.
final class SubnetPool {
  private final Subnet network;
  private final int prefix;
  private final int size;
  private final ReentrantLock lock = new ReentrantLock();
  private final BitSet used = new BitSet();

  /// Where the next search begins, so that a released subnet is not used again immediately.
  private int next;

  /// @param prefix the length of the prefix of the subnets; at least that of the network
  SubnetPool(Subnet network, int prefix) {
    this.network = network;
    this.prefix = prefix;
    this.size = 1 << (prefix - network.prefix());
  }

  /// Takes a free subnet; empty if there is none.
  Optional<Subnet> take() {
    lock.lock();
    try {
      int index = used.nextClearBit(next);
      if (index >= size) {
        index = used.nextClearBit(0);
      }
      if (index >= size) {
        return Optional.empty();
      }
      used.set(index);
      next = index + 1;
      BigInteger offset = BigInteger.valueOf(index).shiftLeft(network.bits() - prefix);
      return Optional.of(new Subnet(network.first().add(offset), prefix, network.bits()));
    } finally {
      lock.unlock();
    }
  }

  /// Marks all subnets that overlap a range as used or free.
  ///
  /// @return false if none does
  boolean mark(Subnet range, boolean isUsed) {
    if (!network.overlaps(range)) {
      return false;
    }
    lock.lock();
    try {
      used.set(
          index(range.first().max(network.first())),
          index(range.last().min(network.last())) + 1,
          isUsed);
      return true;
    } finally {
      lock.unlock();
    }
  }

  private int index(BigInteger address) {
    return address.subtract(network.first()).shiftRight(network.bits() - prefix).intValueExact();
  }
}
