package io.binnacle.controllers.loadbalancer;

import io.binnacle.spi.SpiException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The IPv4 addresses for load balancers.
///
/// @param range the text of the IP range
/// @param first the first address that may be used, as a number
/// @param last the last address that may be used
record AddressPool(String range, long first, long last) {
  private static final Pattern RANGE = Pattern.compile("([0-9.]+)/(\\d{1,2})");
  private static final Pattern ADDRESS =
      Pattern.compile("(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})");
  private static final int BITS = 32;

  /// From this size on, the first and last addresses of a range are not assigned: they are the
  /// network address and the broadcast address.
  private static final int MIN_SIZE_WITH_BROADCAST = 4;

  static AddressPool parse(String range) throws SpiException {
    Matcher matcher = RANGE.matcher(range);
    if (matcher.matches()) {
      OptionalLong address = number(matcher.group(1));
      int prefix = Integer.parseInt(matcher.group(2));
      if (address.isPresent() && prefix <= BITS) {
        long size = 1L << (BITS - prefix);
        long start = address.getAsLong() / size * size;
        return size < MIN_SIZE_WITH_BROADCAST
            ? new AddressPool(range, start, start + size - 1)
            : new AddressPool(range, start + 1, start + size - 2);
      }
    }
    throw SpiException.misconfigured(
        "address-pool must be an IPv4 range such as 192.0.2.0/24, not " + range);
  }

  private static OptionalLong number(String address) {
    Matcher matcher = ADDRESS.matcher(address);
    if (!matcher.matches()) {
      return OptionalLong.empty();
    }
    long number = 0;
    for (int i = 1; i <= matcher.groupCount(); i++) {
      int part = Integer.parseInt(matcher.group(i));
      if (part > 255) {
        return OptionalLong.empty();
      }
      number = number * 256 + part;
    }
    return OptionalLong.of(number);
  }

  boolean contains(String address) {
    return number(address).stream().anyMatch(number -> first <= number && number <= last);
  }

  /// Returns the first address that is free.
  Optional<String> firstFree(Predicate<String> isFree) {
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
