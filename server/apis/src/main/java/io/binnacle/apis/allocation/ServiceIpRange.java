package io.binnacle.apis.allocation;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.IpAddress;
import java.math.BigInteger;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The addresses of one network that Services may get: all except the network address and, for
/// IPv4, the broadcast address. Pure.
public record ServiceIpRange(Cidr network) {
  /// In a network with more host bits, the server chooses only among the first 2^62 addresses.
  private static final int MAX_HOST_BITS = 62;

  /// Parses a network in CIDR notation, e.g. `10.96.0.0/16`.
  public static ServiceIpRange parse(String text) {
    return Cidr.parse(text)
        .map(ServiceIpRange::new)
        .orElseThrow(() -> new IllegalArgumentException("not a network: " + text));
  }

  public IpFamily family() {
    return IpFamily.of(network.address());
  }

  public boolean contains(IpAddress address) {
    BigInteger offset = address.bits().subtract(network.networkAddress().bits());
    return address.isIpv4() == network.address().isIpv4()
        && offset.signum() > 0
        && offset.compareTo(BigInteger.ONE.shiftLeft(hostBits()).subtract(unusedCount())) <= 0;
  }

  /// The first address, which the Service `kubernetes` gets.
  public String firstAddress() {
    return addressAt(1);
  }

  /// Returns an endless stream of random addresses that are not reserved for users to choose; it is
  /// empty if all are reserved.
  public Stream<String> randomAddresses(RandomGenerator random) {
    return reservedCount() < lastOffset()
        ? Stream.generate(() -> addressAt(random.nextLong(reservedCount() + 1, lastOffset() + 1)))
        : Stream.empty();
  }

  /// Returns every address once: first those for automatic allocation, then those reserved for
  /// users to choose.
  public Stream<String> allAddresses(RandomGenerator random) {
    return Stream.concat(
        fromRandomStart(reservedCount() + 1, lastOffset(), random),
        fromRandomStart(1, Math.min(reservedCount(), lastOffset()), random));
  }

  private Stream<String> fromRandomStart(long from, long to, RandomGenerator random) {
    if (from > to) {
      return Stream.empty();
    }
    long start = random.nextLong(from, to + 1);
    return LongStream.concat(LongStream.rangeClosed(start, to), LongStream.range(from, start))
        .mapToObj(this::addressAt);
  }

  /// How many of the first addresses are reserved for users to choose, as in upstream's
  /// `ipallocator`.
  private long reservedCount() {
    long size = 1L << Math.min(hostBits(), MAX_HOST_BITS);
    return size <= 16 ? 0 : Math.min(Math.max(16, size / 16), 256);
  }

  /// The last address that Services may get, as an offset from the network address.
  private long lastOffset() {
    return (1L << Math.min(hostBits(), MAX_HOST_BITS)) - unusedCount().longValue();
  }

  /// How many addresses no Service may get: the network address and, for IPv4, the broadcast
  /// address.
  private BigInteger unusedCount() {
    return network.address().isIpv4() ? BigInteger.TWO : BigInteger.ONE;
  }

  private int hostBits() {
    return network.address().bitLength() - network.prefixLength();
  }

  private String addressAt(long offset) {
    IpAddress first = network.networkAddress();
    return new IpAddress(first.isIpv4(), first.bits().add(BigInteger.valueOf(offset)), first.form())
        .toString();
  }

  @Override
  public String toString() {
    return network.toString();
  }
}
