package io.binnacle.controllers.common.service;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.spi.SpiException;
import java.util.Optional;
import java.util.function.Predicate;

/// The IPv4 addresses for load balancers.
///
/// @param range the text of the IP range
/// @param first the first address that may be used, as a number
/// @param last the last address that may be used
public record AddressPool(String range, long first, long last) {
  private static final int BITS = 32;

  /// From this size on, the first and last addresses of a range are not assigned: they are the
  /// network address and the broadcast address.
  private static final int MIN_SIZE_WITH_BROADCAST = 4;

  public static Cidr parseRange(String range) throws SpiException {
    return Cidr.parseIpv4(range)
        .orElseThrow(
            () ->
                SpiException.misconfigured(
                    "address-pool must be an IPv4 range such as 192.0.2.0/24, not " + range));
  }

  public static AddressPool parse(String range) throws SpiException {
    Cidr cidr = parseRange(range);
    long size = 1L << (BITS - cidr.prefixLength());
    long start = cidr.networkAddress().bits().longValue();
    return size < MIN_SIZE_WITH_BROADCAST
        ? new AddressPool(range, start, start + size - 1)
        : new AddressPool(range, start + 1, start + size - 2);
  }

  public boolean contains(String address) {
    return IpAddress.parse(address)
        .filter(ip -> ip.isIpv4() && ip.form() != IpAddress.Form.MAPPED)
        .map(ip -> ip.bits().longValue())
        .filter(number -> first <= number && number <= last)
        .isPresent();
  }

  /// Returns the first address that is free.
  public Optional<String> firstFree(Predicate<String> isFree) {
    for (long number = first; number <= last; number++) {
      String address =
          "%d.%d.%d.%d"
              .formatted(number >> 24, number >> 16 & 255, number >> 8 & 255, number & 255);
      if (isFree.test(address)) {
        return Optional.of(address);
      }
    }
    return Optional.empty();
  }
}
