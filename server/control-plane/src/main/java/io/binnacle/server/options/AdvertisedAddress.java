package io.binnacle.server.options;

import io.binnacle.apimachinery.address.HostName;
import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apis.allocation.IpFamily;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/// The address at which nodes, pods and other members reach this server.
///
/// A server that listens only on loopback advertises loopback. kube-apiserver would advertise the
/// address of the default route, where it does not listen.
///
/// @param host the configured name or address; for a wildcard, the address of the default route
/// @param allInterfaces the family of the Service `kubernetes`, if the server listens on all
///   addresses
public record AdvertisedAddress(String host, Optional<IpFamily> allInterfaces) {
  private static final String LOOPBACK = "127.0.0.1";

  public AdvertisedAddress(String host) {
    this(host, Optional.empty());
  }

  /// @param advertisedHost the configured name or address; empty for the bind address
  /// @param family that of the Service `kubernetes`
  public static AdvertisedAddress of(String bindAddress, String advertisedHost, IpFamily family) {
    String host = advertisedHost.isEmpty() ? bindAddress : advertisedHost;
    return new AdvertisedAddress(
        isWildcard(host) ? defaultAddress(family).orElse(LOOPBACK) : host,
        Optional.of(family).filter(_ -> isWildcard(bindAddress)));
  }

  /// Returns the address of the default route; empty if the machine has only loopback.
  public static Optional<String> defaultAddress(IpFamily family) {
    return HostInterfaces.read(family).defaultAddress();
  }

  /// Whether a host stands for all addresses of the machine, such as `0.0.0.0` or `::`.
  public static boolean isWildcard(String host) {
    return IpAddress.parse(host).filter(IpAddress::isUnspecified).isPresent();
  }

  /// Returns the IP address; empty if the host is a name that does not resolve.
  public Optional<IpAddress> resolve() {
    try {
      InetAddress address = InetAddress.getByName(host);
      // Debian maps the machine's own name to 127.0.1.1, while other machines get its real address.
      if (address.isLoopbackAddress() && !HostName.isNumeric(host) && !host.equals("localhost")) {
        return allInterfaces
            .flatMap(AdvertisedAddress::defaultAddress)
            .flatMap(IpAddress::parse)
            .or(() -> withoutScope(address));
      }
      return withoutScope(address);
    } catch (UnknownHostException unknown) {
      return Optional.empty();
    }
  }

  /// Java appends the interface to a scoped IPv6 address.
  static Optional<IpAddress> withoutScope(InetAddress address) {
    return IpAddress.parse(address.getHostAddress().replaceFirst("%.*", ""));
  }

  /// Returns the address for the endpoints of the Service `kubernetes`.
  public String endpointAddress() {
    return resolve().map(IpAddress::toString).orElse(LOOPBACK);
  }
}
